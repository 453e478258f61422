create or replace function core.awaits_program(p_heard_at timestamptz) returns boolean
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    -- After a reboot, the programs start later than PostgreSQL.
    if pg_postmaster_start_time() between p_heard_at and now()
        and pg_postmaster_start_time() > now() - core.threshold_time('program_absent_red_s')
    then
        return true;
    end if;
    -- The WAL writer starts when a server begins to accept writes, also after a promotion or a crash.
    return exists (
        select from pg_catalog.pg_stat_activity as a
        where
            a.backend_type = 'walwriter'
            and a.backend_start > p_heard_at
            and a.backend_start between now() - core.threshold_time('program_silent_red_s') and now()
    );
end
$$;

comment on function core.awaits_program(timestamptz) is
'Returns whether this primary is so new that a program which was last heard at p_heard_at may still connect to it.';
grant execute on function core.awaits_program(timestamptz) to operator;
