create or replace function ops.end_all_access(
    p_user_id uuid, p_session_id text, p_old_hash text, p_new_hash text, p_keep_address text, p_keep_contacts uuid[]
) returns void
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_user core.users;
    v_other text;
begin
    perform core.lock_walker(p_user_id);
    if core.is_deleted(p_user_id) then
        perform core.fail('SR230');
    elsif core.has_account(p_user_id) then
        v_user := core.locked_account(p_user_id, p_old_hash);
        v_other := core.address_to_remove(p_user_id, p_keep_address);
    end if;
    -- An open alert keeps its contacts and its tracker's positions, even if the walker has no cancel code.
    perform core.hold_contacts(p_user_id, true);
    perform core.record_consent(c, 'removed', null) from core.contacts as c where c.user_id = p_user_id and c.contact_id <> all(p_keep_contacts);
    delete from core.contacts as c where c.user_id = p_user_id and c.contact_id <> all(p_keep_contacts);
    perform core.remove_tracker(p_user_id, t.tracker_id, true) from core.trackers as t where t.user_id = p_user_id and t.revoked_at is null;
    perform core.revoke_share(p_user_id, s.share_id) from core.journey_shares as s
    where s.user_id = p_user_id and s.expires_at > now() and core.share_closes_at(s) > now();
    delete from core.check_in_links as l where l.user_id = p_user_id;
    delete from core.reports as r where r.user_id = p_user_id;
    delete from core.notification_endpoints as e
    where e.user_id = p_user_id and (e.channel <> 'webhook' and e.session_id = p_session_id) is not true;
    -- Void the undo links that somebody may have copied from her phone. She can still reset her password with that address.
    -- Forgetting the other notices makes sure that the next sign-in is reported at once.
    delete from core.access_notices as n
    where n.user_id = p_user_id and n.address in (v_user.phone, v_user.email) and n.address is distinct from v_other
        and (n.main_address is not null or n.sent_at is not null);
    update core.users as u set changed_at = now() where u.user_id = p_user_id;
    -- Remove the address first, so that it is not told of the new password.
    if v_other is not null then
        perform core.remove_address(p_user_id, p_old_hash, v_other);
    end if;
    if p_new_hash is not null and v_user.user_id is not null then
        perform core.change_password(p_user_id, p_old_hash, p_new_hash);
    end if;
end
$$;

comment on function ops.end_all_access(uuid, text, text, text, text, uuid[]) is
'Ends everything that the safety check lists, except p_keep_address, p_keep_contacts and the devices of p_session_id, and sets a new password if p_new_hash is given. The caller ends the sessions. Open alerts go on unchanged. The live gateway closes the revoked links within two seconds.';
grant execute on function ops.end_all_access(uuid, text, text, text, text, uuid[]) to saferoute_auth;
