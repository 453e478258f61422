create or replace function ops.expire(p_limit integer, p_name text default null, p_turn interval default null)
returns integer
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
set jit = off
set lock_timeout = '40ms'
-- The statistics still show the rows that earlier batches have deleted. Under a LIMIT, the planner would expect a
-- sequential scan to find them early, and read the whole table.
set enable_seqscan = off
as $$
declare
    v_rule record;
    v_days tstzmultirange;
    v_count integer;
    v_total integer := 0;
begin
    -- Tell the triggers of the anonymous figures that nobody is being erased, so that the figures stay.
    perform set_config('saferoute.is_expiring', 'on', true);
    for v_rule in
        select r as entry, r.relations[1] as relation, r.due_when, r.expire_with,
            ops.believed_now() - o.kept_for as cutoff
        from core.retentions as r
        inner join ops.retentions as o on o.name = r.name
        where r.due_when is not null and not o.waits_for_choice and coalesce(r.name = p_name, not r.is_daily)
            and (o.kept_for is not null or strpos(r.due_when, '$1') = 0)
        order by r.name
    loop
        v_days := case when strpos(v_rule.due_when, '$2') > 0 then core.days_with_positions() end;
        begin
            if v_rule.expire_with is null then
                -- Skip locked rows, because they are in use.
                execute format(
                    'delete from %1$s where ctid = any(array('
                    'select t.ctid from %1$s as t where %2$s limit $3 for update skip locked))',
                    v_rule.relation, v_rule.due_when
                ) using v_rule.cutoff, v_days, p_limit;
                get diagnostics v_count = row_count;
            else
                v_count := core.expire_under_locks(v_rule.entry, v_rule.cutoff, v_days, p_limit, p_turn);
            end if;
            v_total := v_total + v_count;
        exception when lock_not_available then
            -- One locked table must not stop the other rules.
            if p_name is not null then
                raise;
            end if;
        end;
    end loop;
    perform set_config('saferoute.is_expiring', '', true);
    return v_total;
end
$$;

comment on function ops.expire(integer, text, interval) is
'Applies the rule p_name of core.retentions to up to p_limit expired rows, and returns their number. It stops early '
'once it has held a walker''s lock for p_turn. Locked rows are skipped. It raises lock_not_available if the table or '
'all remaining walkers are locked. Without p_name, it applies each rule that is not daily and whose table is free.';
grant execute on function ops.expire(integer, text, interval) to saferoute_tasks;
