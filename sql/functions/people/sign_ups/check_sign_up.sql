create or replace function core.check_sign_up(p_address text) returns void
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_domains text;
begin
    if core.may_sign_up(p_address) then
        return;
    end if;
    select array_to_string(s.domains, ', ') into v_domains from core.sign_ups as s where s.state = 'limited';
    perform core.fail(case when found then 'SR056' else 'SR055' end, v_domains);
end
$$;

comment on function core.check_sign_up(text) is
'Raises SR055 if sign-ups are closed, and SR056 with the domains if they are limited to other addresses.';
grant execute on function core.check_sign_up(text) to saferoute_api, saferoute_auth;
