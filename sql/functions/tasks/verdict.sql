create or replace function tasks.verdict(p_only_urgent boolean) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select json_build_object(
    'concerns', (select json_agg(v) from ops.verdict(p_only_urgent) as v),
    'checked_s_ago', (
        select extract(epoch from now() - coalesce(max(r.read_at), pg_postmaster_start_time()))
        from core.readings as r
        where r.probe = 'check'
    )
)
$$;

comment on function tasks.verdict(boolean) is
'Returns the rows of ops.verdict, and the age of the newest scheduled `saferoute check`.';
alter function tasks.verdict(boolean) owner to saferoute_tasks;
grant execute on function tasks.verdict(boolean) to worker;
