create or replace function core.admit_program(
    p_host text, p_name text, p_kind text, p_manager text, p_is_stopped boolean
) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    -- A new container has a new host name, and takes the place of the namesake that has been silent for longest. That
    -- one may have died only a second ago. If it is alive, its next heartbeat undoes this.
    if not exists (select from core.programs as p where p.host = p_host and p.name = p_name) then
        update core.programs as p set is_stopped = true
        where p.name = p_name and p.host = (
            select o.host from core.programs as o
            where o.name = p_name and not o.is_stopped
            order by o.heard_at
            limit 1
        );
    end if;
    delete from core.programs as p
    where p.kind = p_kind and p.is_stopped and p.heard_at < ops.believed_now() - interval '1 day';

    insert into core.programs (host, name, kind, manager, is_stopped, heard_at, counted_from)
    values (p_host, p_name, p_kind, p_manager, p_is_stopped, now(), now())
    on conflict (host, name) do update set
        kind = excluded.kind, manager = excluded.manager, is_stopped = excluded.is_stopped,
        heard_at = excluded.heard_at, counted_from = excluded.counted_from;
end
$$;

comment on function core.admit_program(text, text, text, text, boolean) is
'Records the heartbeat of a program that is new or has been away, and deletes the long-stopped programs of its kind.';
grant execute on function core.admit_program(text, text, text, text, boolean) to saferoute_tasks;
