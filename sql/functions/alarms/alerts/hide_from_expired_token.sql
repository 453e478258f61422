create or replace function core.hide_from_expired_token(p_summary json) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_claims constant json := nullif(current_setting('request.jwt.claims', true), '');
begin
    if v_claims -> 'is_expired' is null and not exists (
        select from core.users as u
        where u.user_id = core.current_user_id() and floor(extract(epoch from u.changed_at)) > (v_claims ->> 'iat')::numeric
    ) then
        return p_summary;
    end if;
    return p_summary::jsonb || jsonb_object(
        '{journey_id,lon,lat,accuracy_m,position_at,position_from,time_zone,message}', array_fill(null::text, '{8}')
    );
end
$$;

comment on function core.hide_from_expired_token(json) is
'Removes the position, the walk and the message from an alert''s summary if the caller''s token has expired, or is older than the account''s password or addresses, so that its session may have ended. Such a token may call for help, but must not read what is stored.';
grant execute on function core.hide_from_expired_token(json) to saferoute_api;
