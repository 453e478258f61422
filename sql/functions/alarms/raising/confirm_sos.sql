create or replace function core.confirm_sos(p_summary json) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_claims constant json := nullif(current_setting('request.jwt.claims', true), '');
begin
    -- People from an identity provider have no row in core.users.
    if p_summary ->> 'told' = '0' and v_claims ->> 'is_own_account' = 'true' then
        if not exists (select from core.users as u where u.user_id = core.current_user_id()) then
            return core.refuse('SR041', 'This account no longer exists, so the SOS has reached no contact.');
        end if;
    end if;
    return core.hide_from_expired_token(p_summary);
end
$$;

comment on function core.confirm_sos(json) is
'Returns the response to an SOS. If it has reached nobody and its account is gone, as after a restore, that is the '
'error SR041, so that she signs in to the account that has her contacts. The alert stays open for the operator.';
grant execute on function core.confirm_sos(json) to saferoute_api;
