create or replace function core.check_email_change(p_user_id uuid, p_new_email text) returns void
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if exists (select from core.users as u where u.user_id = p_user_id and core.may_sign_up(u.email))
        and not core.may_sign_up(p_new_email)
    then
        perform core.fail('SR057', (select array_to_string(s.domains, ', ') from core.sign_ups as s));
    end if;
end
$$;

comment on function core.check_email_change(uuid, text) is
'Raises SR057 if an account would give up an e-mail address to which sign-ups are limited, for another or for none. '
'Its owner could otherwise hand the account to an outsider, and sign up again.';
grant execute on function core.check_email_change(uuid, text) to saferoute_auth;
