create or replace function core.record_points_by_link(p_token text, p_points json) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_claims constant text := coalesce(current_setting('request.jwt.claims', true), '');
    v_link constant core.check_in_links := core.open_check_in_link(p_token);
    v_result constant json := core.record_alert_points(v_link.user_id, p_points);
begin
    perform set_config('request.jwt.claims', v_claims, true);
    return v_result;
end
$$;

comment on function core.record_points_by_link(text, json) is
'Adds positions to the open alerts of the walker of a check-in link (core.add_alert_positions). Raises SR054 if the link is unknown or has expired.';
grant execute on function core.record_points_by_link(text, json) to saferoute_api;
