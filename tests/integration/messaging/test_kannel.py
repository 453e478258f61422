"""An SOS through a real Kannel, with nginx, the API and a worker, and without Twilio."""

import pytest

from tests.support import alert_calls, kannel
from tests.support.nginx import running_gateway
from tests.support.ports import free_port
from tests.support.postgres import Primary
from tests.support.serving import serve
from tests.support.workers import Workers, wait_until

SECRET = "the-callback-secret-of-kannel-0123456789"
ENTRY = """
[[sms]]
name = "{name}"
preset = "kannel"
url = "http://127.0.0.1:{port}/cgi-bin/sendsms"
user = "saferoute"
password = "{password}"
sender = "+447700900000"
callback_secret = "{secret}"
"""


@pytest.mark.servers
@pytest.mark.parametrize("note", ["a&to=1 %d {password} +", "मदद चाहिए"])
def test_an_sos_reaches_a_contact_whose_ok_acknowledges_it(
    workers: Workers, primary: Primary, note: str
) -> None:
    db, port, api_port = workers.db, free_port(), free_port()
    primary.let_in("authenticator")
    (file := workers.folder / "providers.toml").write_text(
        ENTRY.format(name="wrong", port=port, password="wrong", secret=SECRET[::-1])
        + ENTRY.format(name="kannel", port=port, password=kannel.PASSWORD, secret=SECRET)
    )
    with running_gateway(api=[api_port]) as front:
        settings = {"SAFEROUTE_PROVIDERS_FILE": str(file), "SAFEROUTE_PUBLIC_URL": front.url}
        reply_url = f"{front.url}/callbacks/gateway/reply?gateway=kannel&secret={SECRET}"
        api = serve(
            [primary.port],
            db.info.dbname,
            primary.password,
            SAFEROUTE_API_PORT=str(api_port),
            **settings,
        )
        with api, kannel.running_kannel(workers.folder, port, reply_url) as phones:
            workers.start("alarm", **settings)
            alert_calls.add_contact(db, alert_calls.MUM)
            db.execute("update core.contacts set from_name = %s", [note])
            alert_id = alert_calls.raise_sos(db)

            recipient, text = phones.receive()
            assert recipient == alert_calls.MUM
            assert note in text
            assert "/alert#" in text
            wait_until(lambda: ("sms", "delivered", 1) in alert_calls.deliveries(db, alert_id))

            phones.send(alert_calls.MUM, "OK")
            wait_until(lambda: ("sms", "acknowledged", 1) in alert_calls.deliveries(db, alert_id))
            recipient, confirmation = phones.receive()
            assert recipient == alert_calls.MUM
            assert note in confirmation

        paths = {"/callbacks/gateway/receipt", "/callbacks/gateway/reply"}
        wait_until(lambda: paths <= {line["path"] for line in front.log})
        logs = (
            front.gateway.access_log.read_text() + (front.gateway.data / "errors.log").read_text()
        )
    assert "wrong: not accepted (HTTP 403): check the account" in workers.logs()
    assert SECRET not in logs + workers.logs()
    assert kannel.PASSWORD not in workers.logs()
