create or replace function auth.undo_change(p_token text, p_password_hash text) returns uuid
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_notice core.access_notices := core.undo_link(p_token);
    v_user core.users;
begin
    perform from core.users as u where u.user_id = v_notice.user_id for update;
    v_notice := core.undo_link(p_token); -- Another link may have been used while this call waited for the lock.
    v_user := core.account_after_undo(v_notice);
    v_user.password_hash := p_password_hash;
    update core.access_notices as n set undone_at = now() where n.notice_id = v_notice.notice_id;
    -- Later changes are undone too, so their links must not redo them. Only the main address can void a link of the main address.
    delete from core.access_notices as n
    where n.user_id = v_notice.user_id and n.happened_at >= v_notice.happened_at and n.main_address is not null and n.undone_at is null
        and (v_notice.address = v_notice.main_address or n.address <> n.main_address);
    perform core.remove_devices(v_user.user_id, null, null);
    perform ops.change_account(v_user, 'undone', v_notice.address);
    return v_user.user_id;
end
$$;

comment on function auth.undo_change(text, text) is
'Uses an undo link: it restores the account''s addresses, sets a new password and removes all devices. The earlier password is never restored, because the intruder probably knows it. Returns the user id. The API calls it for POST /auth/undo.';
alter function auth.undo_change(text, text) owner to saferoute_auth;
grant execute on function auth.undo_change(text, text) to authenticator;
