create or replace function core.admit_program(
    p_host text, p_name text, p_kind text, p_manager text, p_is_stopped boolean
) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if not exists (select from core.programs as p where p.host = p_host and p.name = p_name) then
        perform core.replace_namesake(p_host, p_name);
    end if;
    delete from core.programs as p
    where p.kind = p_kind and not p.is_wanted
        and coalesce(p.heard_at, p.counted_from) < ops.believed_now() - interval '1 day';

    insert into core.programs as p (host, name, kind, manager, is_stopped, heard_at, counted_from)
    values (p_host, p_name, p_kind, p_manager, p_is_stopped, now(), now())
    on conflict (host, name) do update set
        kind = excluded.kind, manager = excluded.manager, is_stopped = excluded.is_stopped,
        heard_at = excluded.heard_at, counted_from = excluded.counted_from,
        is_wanted = p.is_wanted or not excluded.is_stopped;
end
$$;

comment on function core.admit_program(text, text, text, text, boolean) is
'Records a program that is new or has been away, and deletes the long-removed programs of its kind.';
grant execute on function core.admit_program(text, text, text, text, boolean) to saferoute_tasks;
