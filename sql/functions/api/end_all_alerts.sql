create or replace function api.end_all_alerts(code text default null, said_at timestamptz default null) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select case when e.ended is null then core.refuse_code(core.require_user()) else json_build_object('ended', e.ended) end
from core.end_alerts(
    core.require_user(), null, code, 'resolved',
    core.our_time(core.require_user(), core.calling_device(core.require_user()), said_at)
) as e (ended)
$$;

comment on function api.end_all_alerts(text, timestamptz) is
'Say that you are safe, and end all your open alerts. It needs no alert id, and works whether or not an alert is open, so an app can offer it at any time. Send code if you have set a cancel code. `ended` is the number of alerts that you saw as open. `said_at` is the time of your tap, and an alert with bad news since then stays open. So does one with bad news since an identical call, and `repeat_notice` then says how to end it.';
alter function api.end_all_alerts(text, timestamptz) owner to saferoute_api;
grant execute on function api.end_all_alerts(text, timestamptz) to authenticated;
