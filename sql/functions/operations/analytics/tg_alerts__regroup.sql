create or replace function core.tg_alerts__regroup() returns trigger
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set timezone = 'UTC'
as $$
declare
    v_month constant date := date_trunc('month', old.raised_at);
begin
    -- A month whose alerts have begun to expire cannot be computed again, so its anonymous figures stay.
    if exists (select from core.alert_groups as g where g.month = v_month)
        and not exists (select from ops.retentions as r where r.name = 'alerts' and v_month < now() - r.kept_for)
    then
        perform core.group_alerts(v_month);
        perform core.redraw_groups('-infinity');
    end if;
    return null;
end
$$;

comment on function core.tg_alerts__regroup() is
'Recomputes the month in core.alert_groups when an alert''s owner is erased, so that the statistics no longer include them.';
