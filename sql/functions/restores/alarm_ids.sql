create or replace function core.alarm_ids(p_since timestamptz) returns jsonb
language plpgsql stable strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- The saved rows must fit into one jsonb value, which holds 256 MB.
    v_most constant integer := 5000;
    -- A transaction commits a little after the time that it stores, and a last message is sent a little after the end.
    v_margin constant interval := '5 minutes';
    v_recent constant timestamptz := now() - v_margin;
    v_walks uuid [];
    v_alerts uuid [];
    v_walkers uuid [];
begin
    v_walks := array(
        select w.journey_id from core.watches as w
        where w.ended_at is null or w.ended_at > v_recent or w.created_at < p_since + v_margin and w.ended_at > p_since - v_margin
        order by w.state = 'ended', w.state in ('planned', 'active'), w.starts_at
    );
    if cardinality(v_walks) > v_most then
        raise warning 'Only % of % watches can be kept, starting with those of late walkers. The others go back to the restored time.',
            v_most, cardinality(v_walks);
        v_walks := v_walks[:v_most];
    end if;
    v_alerts := array(
        select a.alert_id from core.alerts as a
        where a.user_id is not null and a.user_id is distinct from core.self_test_user() and (
            a.ended_at is null or a.ended_at > v_recent or a.raised_at < p_since + v_margin and a.ended_at > p_since - v_margin
            or a.journey_id in (select unnest(v_walks))
            or a.alert_id in (select d.alert_id from core.alert_deliveries as d where d.state = 'queued')
        )
    );
    v_walkers := array(
        select a.user_id from core.alerts as a where a.alert_id = any(v_alerts) and coalesce(a.ended_at > v_recent, true)
        union
        select w.user_id from core.watches as w where w.journey_id = any(v_walks) and coalesce(w.ended_at > v_recent, true)
    );
    return jsonb_build_object(
        'alerts', v_alerts,
        'deliveries', array(select d.delivery_id from core.alert_deliveries as d where d.alert_id = any(v_alerts)),
        'walks', v_walks || array(select a.journey_id from core.alerts as a where a.alert_id = any(v_alerts) and a.journey_id is not null),
        'walkers', v_walkers,
        'accounts', v_walkers || array(
            select c.contact_user_id from core.contacts as c where c.user_id = any(v_walkers) and c.contact_user_id is not null
        )
    );
end
$$;

comment on function core.alarm_ids(timestamptz) is
'Returns the ids of the alerts and watched walks that a restore to p_since must not rewind: those that were open then, and those that are open now. For the latter, it also returns their walkers, and the accounts of those walkers and their contacts.';
