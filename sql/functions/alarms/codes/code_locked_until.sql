create or replace function core.code_locked_until(p_settings core.alert_settings) returns timestamptz
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select l.until
from (select p_settings.wrong_code_at + least(interval '15 minutes' * 2 ^ (p_settings.wrong_codes - 5), interval '24 hours') as until) as l
where p_settings.wrong_codes >= 5 and l.until > clock_timestamp()
$$;

comment on function core.code_locked_until(core.alert_settings) is
'Returns until when an account accepts no cancel or duress code, or null if it is not locked. The fifth wrong code locks it for 15 minutes, and each further one for twice as long, up to a day.';
grant execute on function core.code_locked_until(core.alert_settings) to saferoute_api;
