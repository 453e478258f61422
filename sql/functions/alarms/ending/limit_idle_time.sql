create or replace function core.limit_idle_time() returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    set local idle_in_transaction_session_timeout = '2 s';
end
$$;

comment on function core.limit_idle_time() is
'Has PostgreSQL end this session if it leaves its transaction idle for two seconds. Operators'' functions call it '
'when they lock a walker, because many tools do not commit by themselves, and her SOS would wait for that lock.';
