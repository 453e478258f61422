create or replace function ops.expire(p_limit integer, p_name text default null) returns integer
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    -- Each walker takes an entry in the shared lock table, and her SOS waits for this transaction.
    v_most_walkers constant integer := least(p_limit, 200);
    v_rule record;
    v_days tstzmultirange;
    v_walkers uuid[];
    v_count integer;
    v_total integer := 0;
begin
    -- Tell the triggers of the anonymous figures that nobody is being erased, so that the figures stay.
    perform set_config('saferoute.is_expiring', 'on', true);
    for v_rule in
        select r.relations[1] as relation, r.due_when, r.expire_with, now() - o.kept_for as cutoff
        from core.retentions as r
        inner join ops.retentions as o on o.name = r.name
        where r.due_when is not null and not o.waits_for_choice and coalesce(r.name = p_name, not r.is_daily)
            and (o.kept_for is not null or strpos(r.due_when, '$1') = 0)
        order by r.name
    loop
        v_days := case when strpos(v_rule.due_when, '$2') > 0 then core.days_with_positions() end;
        if v_rule.expire_with is null then
            -- Skip locked rows, because they are in use. A statement that never waits cannot deadlock.
            execute format(
                'delete from %1$s where ctid = any(array(select t.ctid from %1$s as t where %2$s limit $3 for update skip locked))',
                v_rule.relation, v_rule.due_when
            ) using v_rule.cutoff, v_days, p_limit;
            get diagnostics v_count = row_count;
        else
            execute format('select array(select t.user_id from %s as t where %s limit $3)', v_rule.relation, v_rule.due_when)
            into v_walkers using v_rule.cutoff, v_days, v_most_walkers;
            v_walkers := array(select w from unnest(v_walkers) as w where core.lock_walker(w, 'try'));
            -- Check the condition again, because an alert may have been raised before the lock was taken.
            execute format(
                'select core.%I(array(select t from %s as t where t.user_id = any($3) and (%s) limit $4), $1)',
                v_rule.expire_with, v_rule.relation, v_rule.due_when
            ) into v_count using v_rule.cutoff, v_days, v_walkers, v_most_walkers;
        end if;
        v_total := v_total + v_count;
    end loop;
    perform set_config('saferoute.is_expiring', '', true);
    return v_total;
end
$$;

comment on function ops.expire(integer, text) is
'Applies the rule p_name of core.retentions to up to p_limit expired rows, and returns their number. Without p_name, it applies each rule that is not daily. Rows and walkers that are locked are left for the next run.';
grant execute on function ops.expire(integer, text) to saferoute_tasks;
