create or replace function ops.continue_deletions(p_turn interval) returns boolean
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
set lock_timeout = '40ms'
as $$
declare
    v_due record;
begin
    for v_due in
        select a.person_id, null::uuid as journey_id, a.deleted_at
        from core.deleted_accounts as a
        where a.erased_at is null and a.emptied_at is null
        union all
        select null as person_id, r.journey_id, r.removed_at as deleted_at
        from core.removed_journeys as r
        where
            r.erased_at is null and not core.alerts_need_journey(r.journey_id)
            and r.user_id = (select j.user_id from core.journeys as j where j.journey_id = r.journey_id)
        order by deleted_at
    loop
        begin
            if v_due.journey_id is not null then
                perform ops.erase_removed_journey(v_due.journey_id);
                return true;
            elsif ops.empty_account(v_due.person_id, p_turn) then
                return true;
            end if;
        exception when lock_not_available then
            -- This has released the walker's lock. The next run tries this deletion again.
            continue;
        end;
    end loop;
    return false;
end
$$;

comment on function ops.continue_deletions(interval) is
'Works for one turn on the oldest deleted account or walk that still has rows, and that no alert needs and nobody has '
'locked. Returns false if there is none. The daily maintenance erases the data from the archives, and verifies it.';
grant execute on function ops.continue_deletions(interval) to saferoute_tasks;
