create or replace function core.tidy(p_limit integer) returns integer
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_count integer;
    v_removed integer;
begin
    delete from core.inbox_entries as e
    where (e.user_id, e.sequence) in (
        select o.user_id, o.sequence from core.inbox_entries as o
        where o.told_at < now() - interval '30 days' order by o.told_at limit p_limit
    );
    get diagnostics v_removed = row_count;
    delete from core.alert_links as l
    where l.digest = any(array(
        select o.digest from core.alert_links as o where o.made_at < now() - interval '30 days' limit p_limit
    ));
    get diagnostics v_count = row_count;
    delete from core.alert_charges as c
    where c.charge_id = any(array(
        select o.charge_id from core.alert_charges as o where o.charged_at < now() - interval '31 days' limit p_limit
    ));
    delete from core.check_in_links as l
    where l.digest = any(array(select o.digest from core.check_in_links as o where o.expires_at < now() limit p_limit));
    delete from core.held_contacts as h
    using core.alerts as a
    where h.alert_id = a.alert_id and a.ended_at < now() - interval '1 hour'
        and not exists (select from core.owed_messages as o where o.alert_id = a.alert_id)
        and not exists (select from core.alert_deliveries as d where d.alert_id = a.alert_id and d.kind = a.state and d.state = 'queued');
    delete from core.alert_positions as p using core.alerts as a where p.alert_id = a.alert_id and a.ended_at is not null;
    return v_removed + v_count + core.tidy_outbound(p_limit) + core.tidy_analyses(p_limit)
        + core.tidy_incidents(p_limit);
end
$$;

comment on function core.tidy(integer) is
'Deletes expired rows: up to p_limit each of inbox entries and alert links older than 30 days, charges older than 31 days, and expired check-in links. It also deletes the contact snapshots of alerts that ended over an hour ago and the positions of alerts that have ended, and runs core.tidy_outbound, core.tidy_analyses and core.tidy_incidents. Returns the number of deleted rows, not counting charges, check-in links, contact snapshots and positions.';
revoke all on function core.tidy(integer) from public;
grant execute on function core.tidy(integer) to saferoute_tasks;
