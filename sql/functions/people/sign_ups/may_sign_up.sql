create or replace function core.may_sign_up(p_address text) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_domain constant text := substring(p_address from '@([^@]+)$');
begin
    return exists (
        select from core.sign_ups as s
        where s.state = 'open' or exists (
            select from unnest(s.domains) as d (name) where right('.' || v_domain, length(d.name) + 1) = '.' || d.name
        )
    );
end
$$;

comment on function core.may_sign_up(text) is
'Returns whether core.sign_ups lets the owner of a verified address have a new account. A phone number or null passes '
'only while sign-ups are open.';
grant execute on function core.may_sign_up(text) to saferoute_api, saferoute_auth;
