"""`saferoute messages test` with real workers, and the channels that those workers register."""

import re
from collections.abc import Iterator

import pytest

from tests.fixtures import vonage
from tests.fixtures.stand_ins import StandIns
from tests.support import alert_calls
from tests.support.command import owners_environment, saferoute_here
from tests.support.waiting import MAX_WAIT_S
from tests.support.workers import Workers, wait_until

STATES = "select status from core.outbound_messages"


@pytest.fixture
def stand_ins() -> Iterator[StandIns]:
    with StandIns() as found:
        yield found


def send(workers: Workers, address: str, wait_s: float = MAX_WAIT_S) -> tuple[int, str]:
    """Run the command, and return its exit code and output."""
    words = ("messages", "test", "--to", address, "--wait", wait_s)
    done = saferoute_here(*words, **owners_environment(workers.db))
    return done.returncode, done.stdout + done.stderr


def test_a_test_message_arrives_and_a_refusal_names_its_remedy(
    workers: Workers, stand_ins: StandIns
) -> None:
    workers.start("alarm", **stand_ins.settings)
    for address, service in (("0044 20 7946 0123", "sms"), ("Ben@mail.example", "email")):
        code, output = send(workers, address)
        assert code == 0, output
        steps = re.findall(r"^ok +(\w+)", output, re.M)
        assert steps == ["database", "queue", "worker", "provider"]
        (mark,) = re.findall(r"the mark (\d+)", output)
        (arrived,) = stand_ins.recorder.records(service)
        assert f"TEST {mark}" in str(arrived)

    stand_ins.recorder.behave("refuse", service="sms", status=400, code=21408)
    code, output = send(workers, alert_calls.MUM, 20)
    assert code == 1
    assert re.search(r"STOPPED provider .*Geo Permissions", output)
    assert sorted(workers.db.execute(STATES)) == [("failed",), ("sent",), ("sent",)]


def test_a_fallback_does_not_hide_the_first_failure(workers: Workers, stand_ins: StandIns) -> None:
    (file := workers.folder / "providers.toml").write_text(vonage.entry(stand_ins.url))
    listed = {"SAFEROUTE_PROVIDERS_FILE": str(file), "SAFEROUTE_PUBLIC_URL": stand_ins.url}
    workers.start("alarm", **stand_ins.settings | listed)
    stand_ins.recorder.behave("refuse", service="sms", status=400, code=21408)
    code, output = send(workers, alert_calls.MUM)
    assert code == 0
    assert re.search(r"warning provider +twilio.*Geo Permissions.*\nok +provider +vonage", output)


def test_without_a_worker_the_message_is_withdrawn(workers: Workers) -> None:
    code, output = send(workers, "mum")
    assert (code, workers.db.execute(STATES).fetchall()) == (2, [])
    assert "neither a phone number nor an e-mail address" in output

    code, output = send(workers, alert_calls.MUM, 0)
    assert (code, workers.db.execute(STATES).fetchall()) == (1, [("failed",)])
    assert "STOPPED worker" in output
    assert "Start the worker" in output


def test_a_channel_without_a_provider_is_named_to_the_operator_and_the_walker(
    workers: Workers, stand_ins: StandIns
) -> None:
    mail = {name: value for name, value in stand_ins.settings.items() if "TWILIO" not in name}
    alert_calls.add_contact(workers.db, alert_calls.MUM)
    alert_calls.add_contact(workers.db, "ben@mail.example", "email")
    workers.start("alarm", **mail)
    workers.start("default", **mail)

    code, output = send(workers, alert_calls.MUM)
    assert code == 1
    assert "no provider for this address" in output
    assert "SAFEROUTE_TWILIO" in output

    def seen() -> list[bool | None]:
        return [contact["has_provider"] for contact in alert_calls.call(workers.db, "my_contacts")]

    wait_until(lambda: seen() == [False, True])
