create or replace function core.lock_concerns(p_is_blocked boolean default false)
returns table (concern text, state text, says text, remedy text)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query
    with roots as materialized (select r.* from core.lock_roots(p_is_blocked) as r),

    holders (name, locked, since, doing, is_ours, remedy) as (
        select
            format(
                'session %s of %s%s', a.pid, coalesce(a.usename, a.backend_type),
                ' (' || nullif(a.application_name, '') || ')'
            ),
            r.locked,
            -- An advisory lock can outlive its transaction.
            least(coalesce(a.xact_start, a.state_change, a.backend_start), r.awaited_since),
            ', and is ' || a.state,
            core.is_program_session(a.usename, a.application_name),
            case a.wait_event
                when 'SyncRep' then 'Its commit waits for a standby. Find out why with `saferoute replicas status`.'
                else format(
                    'Unless it is a migration or a repair that must go on, run `select pg_terminate_backend(%s)` as a '
                    'superuser, which rolls its work back.', a.pid
                )
            end
        from roots as r
        inner join pg_catalog.pg_stat_activity as a on r.pid = a.pid
        union all
        select
            format('prepared transaction %s of %s', x.gid, x.owner), r.locked, x.prepared, null, false,
            format('Commit it, or run `rollback prepared %L` as a superuser.', x.gid)
        from roots as r
        inner join pg_catalog.pg_prepared_xacts as x on r.prepared_id = x.transaction
    )

    select
        'locks', case when j.is_old then 'red' when p_is_blocked then 'unknown' else 'green' end,
        format(
            'The %s has locked %s, so our work waits. It has been open for %s%s.',
            h.name, h.locked, core.format_duration(clock_timestamp() - h.since), h.doing
        ),
        h.remedy
    from holders as h
    cross join lateral (select h.since < clock_timestamp() - core.threshold_time('lock_red_s')) as j (is_old)
    -- Under load, our own short transactions queue behind each other, and ending one of them would not help.
    where j.is_old or not h.is_ours
    order by h.since;
end
$$;

comment on function core.lock_concerns(boolean) is
'Names the sessions whose locks hold up our programs, for ops.verdict. A young lock is green, as in a migration. '
'p_is_blocked says that the verdict itself cannot read a table.';
