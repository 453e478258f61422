create or replace function core.replace_namesake(p_host text, p_name text) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    -- The namesake may have died only a second ago. If it is alive, its next heartbeat undoes this.
    perform ops.forget_programs(oldest.host, p_name)
    from (
        select o.host
        from core.programs as o
        where o.name = p_name and o.is_wanted
            -- A host that joins a cluster must not hide another's dead program, unless it takes that host's address.
            and (
                coalesce(o.manager, 'stack') = 'stack'
                or substring(o.host, '/.+') = substring(p_host, '/.+')
            )
        order by o.heard_at asc nulls first
        limit 1
    ) as oldest;
end
$$;

comment on function core.replace_namesake(text, text) is
'Lets a new program take the place of the namesake that has been silent for longest, because a new container has a '
'new host name.';
grant execute on function core.replace_namesake(text, text) to saferoute_tasks;
