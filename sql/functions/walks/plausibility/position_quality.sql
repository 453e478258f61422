create or replace function core.position_quality(p_accuracy_m real) returns text
language sql immutable parallel safe security invoker
as $$
select case
    -- iOS marks an invalid fix by a negative accuracy.
    when p_accuracy_m < 0 then 'invalid'
    when p_accuracy_m > 200 then 'useless'
    -- The limit is 70 m so that Wi-Fi positions, which iOS reports with an accuracy of 65 m, count as good.
    when p_accuracy_m > 70 then 'poor'
    else 'good'
end
$$;

comment on function core.position_quality(real) is
'Returns the quality of a position by its accuracy in metres: good (up to 70, or not stated), poor (up to 200), useless (more; it can only show that the phone is far from somewhere) or invalid (negative). The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.position_quality(real) to saferoute_api, saferoute_ingest, saferoute_live, saferoute_tasks;
