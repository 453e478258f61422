create or replace function core.counted_wrong_codes(p_settings core.alert_settings) returns integer
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select case when p_settings.wrong_code_at > clock_timestamp() - interval '24 hours' then p_settings.wrong_codes else 0 end
$$;

comment on function core.counted_wrong_codes(core.alert_settings) is
'Returns how many wrong codes count against an account. They are forgotten after a day without one.';
grant execute on function core.counted_wrong_codes(core.alert_settings) to saferoute_api;
