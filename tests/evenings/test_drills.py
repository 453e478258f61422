"""The page of a drill does not hide a real alarm, and gives no hidden one away."""

import pytest

from tests.life_cycle.walker import DURESS_CODE


def link_of(name, messages):
    return next(m.token for m in messages if m.to == name and m.token)


@pytest.mark.parametrize(("silent", "advice"), [(False, "read_first"), (True, "do_not_call")])
@pytest.mark.parametrize("has_drill_ended", [False, True])
def test_a_drills_page_names_a_real_alarm_while_it_is_open(family, silent, advice, has_drill_ended):
    family.ana.drills()
    token = link_of("Mum", family.wait(0.2))

    def page():
        shown = family.server.call("api.alert_by_link", token=token)
        return shown["other_alarm_open"], shown["other_alarm"], shown["advice"]

    if has_drill_ended:
        family.ana.rpc("end_all_alerts")
        family.wait(1)
    assert page() == (False, None, None)
    family.sos(silent=silent)
    assert page() == (True, "sos", advice)
    family.ana.rpc("end_all_alerts")
    assert page() == (False, None, None)


@pytest.mark.parametrize("call", ["raise_drill", "raise_sos"])
def test_whoever_takes_a_contacts_place_learns_nothing_of_a_hidden_alarm(family, call):
    family.ana.rpc("set_alert_settings", cancel_code="1234", duress_code=DURESS_CODE)
    family.sos()
    family.ana.rpc("end_all_alerts", code=DURESS_CODE)
    family.ana.gives_away_contact()
    family.wait(1)
    family.ana.rpc(call, alert_id=family.evening.new_id())
    shown = family.server.call("api.alert_by_link", token=link_of("Dad", family.wait(0.5)))
    assert (shown["other_alarm"], shown["advice"] == "do_not_call") == (None, False)
