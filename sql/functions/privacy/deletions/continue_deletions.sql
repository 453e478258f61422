create or replace function ops.continue_deletions(p_user_id uuid) returns void
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_left bigint := 50000;
    v_account core.deleted_accounts;
begin
    for v_account in
        select a.* from core.deleted_accounts as a
        where a.erased_at is null and a.emptied_at is null and (p_user_id is null or a.person_id = p_user_id)
            and not core.alerts_need_person(a.person_id)
        order by a.deleted_at limit 10
        for update skip locked
    loop
        v_left := v_left - (
            select coalesce(sum(s.removed), 0)
            from core.erase_step(core.begin_erasure(v_account.person_id), v_account.person_id, v_left) as s
        );
        exit when v_left <= 0;
        update core.deleted_accounts as a set emptied_at = clock_timestamp(), addresses = '{}'
        where a.id_digest = v_account.id_digest;
    end loop;

    perform ops.erase_removed_journey(r.journey_id)
    from core.removed_journeys as r
    inner join core.journeys as j on j.journey_id = r.journey_id
    where p_user_id is null and r.erased_at is null and not core.alerts_need_journey(r.journey_id);
end
$$;

comment on function ops.continue_deletions(uuid) is
'Deletes up to 50,000 rows of a deleted account, unless an alert still needs them. If p_user_id is null, it does that for all deleted accounts, and also erases the walks that users have deleted and that no alert needs any longer. The daily maintenance erases the data from the archives and verifies the erasure.';
grant execute on function ops.continue_deletions(uuid) to saferoute_auth, saferoute_tasks;
