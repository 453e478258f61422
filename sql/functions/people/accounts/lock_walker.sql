create or replace function core.lock_walker(p_user_id uuid, p_mode text default 'exclusive') returns boolean
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_key constant bigint := hashtextextended('saferoute alerts of ' || p_user_id, 0);
begin
    -- The caller's filter would run before this lock is released, and her SOS would wait for it.
    if current_setting('request.has_pattern', true) = 'on' then
        perform core.fail('SR104', 'A call that changes a walker''s data takes no pattern or text search.');
    end if;
    case p_mode
        when 'exclusive' then perform pg_advisory_xact_lock(v_key);
        when 'shared' then perform pg_advisory_xact_lock_shared(v_key);
        when 'try' then return pg_try_advisory_xact_lock(v_key) is not false;
    end case;
    return true;
end
$$;

comment on function core.lock_walker(uuid, text) is
'Takes a walker''s advisory lock until the transaction ends. This is the first lock of every transaction that writes the walker''s alerts, watches, contacts or codes. The walker''s rows and ledgers come next, and inboxes last. Several walkers are locked in id order. The mode "shared" is for recording that a message was sent or delivered, which workers do in parallel. The mode "try" is for sweeps: it never waits, and returns false if the lock is taken. Raises SR104 in a request that filters by a pattern.';
grant execute on function core.lock_walker(uuid, text) to saferoute_api, saferoute_tasks;
