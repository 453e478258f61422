create or replace function core.warning_by_link(p_token text) returns json
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_claims constant text := coalesce(current_setting('request.jwt.claims', true), '');
    v_summary constant json := core.warning_summary(core.open_check_in_link(p_token));
begin
    perform set_config('request.jwt.claims', v_claims, true);
    return v_summary;
end
$$;

comment on function core.warning_by_link(text) is
'Returns core.warning_summary for the token of a check-in link. Raises SR054 if the link is unknown or has expired.';
grant execute on function core.warning_by_link(text) to saferoute_api;
