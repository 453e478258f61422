create or replace function core.check_outside_user(p_user_id uuid, p_email_domain text) returns void
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_address constant text := '@' || p_email_domain;
begin
    if not core.may_sign_up(v_address) and not ops.has_used_service(p_user_id) then
        perform core.check_sign_up(v_address);
    end if;
end
$$;

comment on function core.check_outside_user(uuid, text) is
'Treats the first use by a person from an OpenID Connect provider as her sign-up, and raises as core.check_sign_up '
'does. p_email_domain is that of the address which the provider has verified, or empty.';
grant execute on function core.check_outside_user(uuid, text) to saferoute_api;
