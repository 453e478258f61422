create or replace function core.count_expired(p_name text) returns bigint
language plpgsql stable strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_rule core.retentions;
    v_days tstzmultirange;
    v_count bigint;
begin
    select r.* into strict v_rule from core.retentions as r where r.name = p_name;
    -- Leave out the days that the maintenance deletes before it applies the rules.
    select coalesce(range_agg(tstzrange(p.lower_bound, p.upper_bound)), '{}') into v_days
    from ops.partition_periods as p
    where p.parent = 'core.journey_points'::regclass and not core.is_past_keeping(p.parent, p.lower_bound, p.upper_bound);
    execute format('select count(*) from %s as t where %s', v_rule.relations[1], v_rule.due_when) into v_count
    using (select ops.believed_now() - o.kept_for from ops.retentions as o where o.name = p_name), v_days;
    return v_count;
end
$$;

comment on function core.count_expired(text) is
'Returns the number of rows to which the next daily maintenance would apply a rule of core.retentions.';
