"""The check that somebody would learn of an outage."""

from common.providers.providers_file import providers_file
from common.settings import Settings
from ops.deployment.checklist.context import Verdicts
from ops.shared.trial import is_reached_by_others

_MANUAL = "docs/how-to/watch-the-alarm.md"


def monitoring(values: Settings) -> Verdicts:
    """Check that a public server has a heartbeat and an operator's address, or is watched."""
    if not is_reached_by_others(values.public_url):
        return
    if values.own_monitoring:
        yield "ok", "your own monitoring watches this server, as SAFEROUTE_OWN_MONITORING states"
        return
    if values.heartbeat_url:
        yield "ok", "a heartbeat is set, so an outside monitor can notice a dead server"
    else:
        text = "there is no heartbeat, so nobody would learn that this server has died"
        advice = "set SAFEROUTE_HEARTBEAT_URL, or SAFEROUTE_OWN_MONITORING=true if you watch it"
        yield "problem", f"{text}: {advice} from another machine ({_MANUAL})"
    if not values.operator_email:
        yield "warning", f"nobody is e-mailed a concern: set SAFEROUTE_OPERATOR_EMAIL ({_MANUAL})"
    elif not values.smtp_url and not providers_file(values).email:
        yield "warning", "SAFEROUTE_OPERATOR_EMAIL gets no e-mail: set SAFEROUTE_SMTP_URL"
