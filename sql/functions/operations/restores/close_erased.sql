create or replace function core.close_erased(p_user_digests text[]) returns void
language plpgsql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_user_id uuid;
begin
    if cardinality(p_user_digests) = 0 then
        return;
    end if;
    -- An open receipt outlasts an interruption of the caller.
    perform core.open_receipt(d) from unnest(p_user_digests) as d;

    -- Nobody can raise an SOS yet, so look only for the people who could sign in, be watched or wake a contact.
    for v_user_id in
        select distinct p.user_id
        from (
            select u.user_id from core.users as u
            union all
            select a.user_id from core.alerts as a where coalesce(a.ended_at > now() - interval '1 day', true)
            union all
            select w.user_id from core.watches as w where w.ended_at is null
            union all
            select l.user_id from core.live_positions as l
        ) as p
        where core.user_digest(p.user_id) = any(p_user_digests)
    loop
        perform core.erase_alarms(v_user_id);
        perform ops.close_account(v_user_id);
    end loop;
end
$$;

comment on function core.close_erased(text[]) is
'Opens a receipt for each erased user whom a restore may have brought back, and closes the accounts and deletes the '
'alarms of those who have any. core.close_other_erased finds the others, while the platform already serves.';
