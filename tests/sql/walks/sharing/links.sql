-- Tests that a share link shows the walk's alerts unless they are drills or must stay secret, and that a link which no
-- longer works reports the reason.
select plan(14);
-- Normally an SOS that closely follows another is merged into the same alert. Turn that off, because this file needs
-- several open alerts of one walker.
update core.site set sos_joins_within = '0';

create function pg_temp.alert(n integer) returns uuid language sql immutable as $$select format('00000000-0000-7000-9000-00000000000%s', n)::uuid$$;
create function pg_temp.ended(p_link json) returns text language plpgsql as $$
declare
    v_end text;
begin
    set local session authorization authenticator;
    v_end := live.share_end(sha256(convert_to(split_part(p_link ->> 'link', '#', 2), 'UTF8')));
    reset session authorization;
    return v_end;
end
$$;
create function pg_temp.alerted() returns text language plpgsql as $$
declare
    v_cause text;
begin
    set local session authorization authenticator;
    v_cause := live.journey_snapshot(tests.walk_id(1), 0, 'exact') ->> 'alert';
    reset session authorization;
    return v_cause;
end
$$;

select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select api.start_journey(tests.walk_id(1), -77.03, 38.9, -77.02, 38.91);
select api.start_journey(tests.walk_id(2), -77.03, 38.9, -77.02, 38.91);
create temporary table links as
select
    api.share_journey(tests.walk_id(1)) as first,
    api.share_journey(tests.walk_id(1)) as second,
    api.share_journey(tests.walk_id(2)) as other;
grant select on links to public;
select api.set_alert_settings(countdown_s => 0, cancel_code => '2580', duress_code => '1470');
reset role;

select ok(pg_temp.alerted() is null, 'the link shows no alert at first');
select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select api.raise_drill(pg_temp.alert(1), journey_id => tests.walk_id(1));
reset role;
select ok(pg_temp.alerted() is null, 'the link does not show a drill');
select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select api.raise_sos(pg_temp.alert(2), journey_id => tests.walk_id(1), silent => true);
reset role;
select ok(pg_temp.alerted() is null, 'the link does not show a silent SOS');
select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select api.end_all_alerts('2580');
select api.raise_sos(pg_temp.alert(3), journey_id => tests.walk_id(1));
reset role;
select is(pg_temp.alerted(), 'sos', 'an ordinary SOS is shown');
select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select api.cancel_sos(pg_temp.alert(3), '1470');
reset role;
select is((
    select a.is_duress from core.alerts as a
    where a.alert_id = pg_temp.alert(3)
), true, 'cancelling with the duress code marks the alert as under duress');
select ok(pg_temp.alerted() is null, 'after a cancellation under duress the link shows no alert, as after a real cancellation');

select ok(pg_temp.ended(l.first) is null, 'a valid link has no end reason') from links as l;
select ok(pg_temp.ended('{"link": "/watch#forged"}') is null, 'a forged link has no end reason') from links;
select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select api.revoke_share((l.first ->> 'share_id')::uuid) from links as l;
reset role;
select is(pg_temp.ended(l.first), 'closed', 'a revoked link is closed') from links as l;
update core.journey_shares as s set expires_at = now() from links as l
where s.share_id = (l.other ->> 'share_id')::uuid;
select is(pg_temp.ended(l.other), 'closed', 'an expired link looks the same as a revoked one') from links as l;
update core.journeys set started_at = now() - interval '1 hour', ended_at = now() - interval '10 minutes';
select is(pg_temp.ended(l.second), 'ended', 'a link that was valid when the walk ended says that it ended') from links as l;
select is(pg_temp.ended(l.first), 'closed', 'a link revoked earlier does not reveal the end of the walk') from links as l;
select is(pg_temp.ended(l.other), 'closed', 'a link that expired earlier does not reveal the end of the walk') from links as l;
insert into core.watches (journey_id, user_id, state, reason, state_since, starts_at, grace, ended_at)
select
    j.journey_id,
    j.user_id,
    'ended',
    'given_up',
    now(),
    now(),
    '5 minutes',
    now()
from core.journeys as j;
select is(pg_temp.ended(l.second), 'closed', 'a walk that was abandoned is not reported as ended') from links as l;
