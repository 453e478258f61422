create or replace function ops.empty_account(p_user_id uuid, p_turn interval) returns boolean
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_limit constant bigint := 50000;
    v_removed bigint;
begin
    perform from core.deleted_accounts as a
    where a.person_id = p_user_id and a.emptied_at is null and not core.alerts_need_person(a.person_id)
    for update skip locked;
    if not found then
        return false;
    end if;
    select coalesce(sum(s.removed), 0) into v_removed
    from core.erase_step(core.begin_erasure(p_user_id), p_user_id, v_limit, p_turn) as s;
    if v_removed = 0 or v_removed < v_limit and p_turn is null then
        update core.deleted_accounts as a set emptied_at = clock_timestamp(), addresses = '{}'
        where a.person_id = p_user_id;
    end if;
    return true;
end
$$;

comment on function ops.empty_account(uuid, interval) is
'Deletes up to 50,000 rows of a deleted account, as core.erase_step does. Returns false if the account has been '
'emptied, if an alert still needs it, or if another session is at work on it.';
grant execute on function ops.empty_account(uuid, interval) to saferoute_auth;
