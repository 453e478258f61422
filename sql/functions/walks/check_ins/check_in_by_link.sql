create or replace function core.check_in_by_link(
    p_token text,
    p_answer text default 'ok',
    p_code text default null,
    p_lon float8 default null,
    p_lat float8 default null,
    p_accuracy_m real default null,
    p_as_of timestamptz default null
) returns json
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_claims constant text := coalesce(current_setting('request.jwt.claims', true), '');
    v_link constant core.check_in_links := core.open_check_in_link(p_token);
    v_result text;
    v_answer json;
begin
    perform core.lock_walker(v_link.user_id);
    case lower(coalesce(p_answer, 'ok'))
        when 'ok' then
            v_result := core.answer_warning(v_link);
        when 'more_time' then
            v_result := core.answer_warning(v_link, p_expected_at => (
                select greatest(w.expected_at, now() + interval '15 minutes') from core.watches as w
                where w.journey_id = v_link.journey_id and (w.expected_at is not null or w.reason = 'at_destination')
            ));
        when 'home' then
            v_answer := core.end_walk_by_link(v_link, p_code, p_as_of);
            -- If that was the duress code, the first message to her contacts must already say where she is.
            perform core.add_alert_positions(v_link.user_id, json_build_array(json_build_object(
                'recorded_at', now(), 'lon', p_lon, 'lat', p_lat, 'accuracy_m', p_accuracy_m
            )))
            where v_answer is null and p_code <> '';
            v_result := case when v_answer is null then core.answer_warning(v_link) end;
        when 'help' then
            perform core.raise_alert(null, v_link.user_id, v_link.journey_id, 'sos', p_lon, p_lat, null, null, false, p_accuracy_m => p_accuracy_m);
            -- The page now sends her positions, so the link lasts as long as one that was sent with an alarm.
            update core.check_in_links as l set expires_at = greatest(l.expires_at, l.made_at + interval '12 hours') where l.digest = v_link.digest;
            -- She has answered this warning, so the next one must not follow it.
            perform core.answer_warning(v_link);
            v_result := 'alarm_raised';
        else
            perform core.fail('SR018', 'answer must be ok, home, more_time or help.');
    end case;
    v_answer := coalesce(v_answer, (core.warning_summary(v_link)::jsonb || jsonb_build_object('result', v_result))::json);
    perform set_config('request.jwt.claims', v_claims, true);
    return v_answer;
end
$$;

comment on function core.check_in_by_link(text, text, text, float8, float8, real, timestamptz) is
'Applies the answer of a walker who has opened the link in a warning, and returns core.warning_summary with a result. Raises SR054 if the link is unknown or has expired.';
grant execute on function core.check_in_by_link(text, text, text, float8, float8, real, timestamptz) to saferoute_api;
