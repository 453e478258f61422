create or replace function core.rehearse_sos() returns text
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
set lock_timeout = '1ms'
as $$
declare
    v_walker json;
begin
    -- The transaction keeps nothing, so its commit need not wait for the disk or a standby.
    perform set_config('synchronous_commit', 'off', true);
    begin
        v_walker := ops.begin_rehearsal();
        perform core.call(
            'authenticated', false, v_walker::text, 'POST', '/rpc/raise_sos', '{}', current_setting('application_name'),
            'select api.raise_sos(gen_random_uuid(), null, a.lon, a.lat, ''Rehearsal'')::text '
            'from json_to_record($1) as a (lon float8, lat float8)',
            v_walker
        );
        raise sqlstate 'SR180' using message = 'done';
    exception
        when sqlstate 'SR180' then return sqlerrm;
        when lock_not_available then return 'busy';
    end;
end
$$;

comment on function core.rehearse_sos() is
'Raises the SOS of a made-up walker and rolls it back, so that this backend has compiled and planned its statements '
'before a real one comes. Call it in a transaction of its own. Returns "done", or "busy" if it gave way to a lock or '
'a migration, or the text of core.rehearsal_obstacle.';
grant execute on function core.rehearse_sos() to authenticator;
