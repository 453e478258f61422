create or replace function core.list_programs(p_host text, p_manager text, p_names text[]) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    -- A start must not wait for a standby that is down.
    set local synchronous_commit = local;
    perform core.want_programs(p_host, p_manager, p_names);
    perform ops.forget_programs(p.host, p.name)
    from core.programs as p
    where p.is_wanted and case
        when p.host = p_host then p.name <> all(p_names)
        -- `saferoute stack up` manages only one machine, so this is a former name of it.
        else p.manager = 'stack' and p_manager = 'stack'
    end;
end
$$;

comment on function core.list_programs(text, text, text[]) is
'Records the whole list of a host''s programs, and forgets those that it no longer has.';
