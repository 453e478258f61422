create or replace function core.close_other_erased() returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_open record;
begin
    -- Search for everybody first, because closing an account takes her lock.
    for v_open in
        select e.erasure_id, e.user_digest, core.find_erased(e.user_digest) as user_id
        from core.erasures as e
        where e.finished_at is null and not exists (
            select from core.deleted_accounts as a
            where a.erased_at is null and core.user_digest(a.person_id) = e.user_digest
        )
        order by user_id
    loop
        if v_open.user_id is null then
            -- The restore has brought back nothing of her, so her first receipt still holds.
            delete from core.erasures as e
            where e.erasure_id = v_open.erasure_id and exists (
                select from core.erasures as f where f.user_digest = e.user_digest and f.finished_at is not null
            );
        elsif not core.shows_open_alert(v_open.user_id, null) then
            perform ops.close_account(v_open.user_id);
        end if;
    end loop;
end
$$;

comment on function core.close_other_erased() is
'Closes the account of each user whose erasure a restore or an interrupted command has left open, so that it is '
'finished like any deleted account. For each of them, it may scan every table with user data.';
