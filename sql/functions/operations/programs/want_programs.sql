create or replace function core.want_programs(p_host text, p_manager text, p_names text[]) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    perform core.replace_namesake(p_host, n.name)
    from unnest(p_names) as n (name)
    where core.kind_of_program(n.name) is not null
        and not exists (select from core.programs as p where p.host = p_host and p.name = n.name);

    -- A program that is wanted already keeps its time. Otherwise a start that is retried for ever would hide it.
    update core.programs as p set is_wanted = true, is_stopped = true, heard_at = null, counted_from = now()
    where p.host = p_host and p.name = any(p_names) and not p.is_wanted;

    insert into core.programs (host, name, kind, manager, is_stopped, counted_from)
    select p_host, n.name, core.kind_of_program(n.name), p_manager, true, now()
    from unnest(p_names) as n (name)
    where core.kind_of_program(n.name) is not null
    order by n.name
    on conflict (host, name) do nothing;
end
$$;

comment on function core.want_programs(text, text, text[]) is
'Records that a host should run these programs, so that one which never starts is missed.';
grant execute on function core.want_programs(text, text, text[]) to saferoute_tasks;
