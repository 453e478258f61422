create or replace function core.weekly_hours(p_hours text) returns int4multirange[]
language plpgsql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_names constant text[] := '{Mo,Tu,We,Th,Fr,Sa,Su}';
    v_days constant text := '(?:Mo|Tu|We|Th|Fr|Sa|Su)(?:-(?:Mo|Tu|We|Th|Fr|Sa|Su))?';
    v_times constant text := '(?:[01]\d|2[0-3]):[0-5]\d-(?:(?:[01]\d|2[0-3]):[0-5]\d|24:00)';
    v_rule text;
    v_parts text[];
    v_weekdays integer[];
    v_open int4multirange := '{}';
begin
    foreach v_rule in array string_to_array(replace(p_hours, '24/7', '00:00-24:00'), ';') loop
        v_parts := regexp_match(
            replace(v_rule, ' ', ''), format('^(%1$s(?:,%1$s)*)?(?:(%2$s(?:,%2$s)*)|off)$', v_days, v_times));
        if v_parts is null then
            return null;
        end if;
        v_weekdays := array(
            select (d.first_day + generate_series(0, (d.last_day - d.first_day + 7) % 7)) % 7
            from string_to_table(coalesce(v_parts[1], 'Mo-Su'), ',') as s (span)
            cross join lateral (
                select array_position(v_names, left(s.span, 2)) - 1, array_position(v_names, right(s.span, 2)) - 1
            ) as d (first_day, last_day));
        -- As on the map, a later rule replaces all that an earlier one says of its days.
        v_open := v_open - (select range_agg(int4range(1440 * w, 1440 * (w + 1))) from unnest(v_weekdays) as w);
        v_open := v_open + (
            select coalesce(range_agg(int4range(1440 * w + t.opens, 1440 * w + n.closes)), '{}')
            from unnest(v_weekdays) as w
            cross join string_to_table(v_parts[2], ',') as s (span)
            cross join lateral (
                select
                    extract(epoch from left(s.span, 5)::time)::integer / 60,
                    extract(epoch from right(s.span, 5)::time)::integer / 60
            ) as t (opens, closes)
            cross join lateral (select t.closes + case when t.closes <= t.opens then 1440 else 0 end) as n (closes));
        -- Sunday night ends on Monday morning.
        if upper(v_open) > 10080 then
            v_open := v_open * '{[0,10080)}' + int4multirange(int4range(0, upper(v_open) - 10080));
        end if;
    end loop;
    return array[v_open];
end
$$;

comment on function core.weekly_hours(text) is
'Returns core.places.open_minutes for hours that are the same in every week, such as "24/7" or '
'"Mo-Fr 08:00-18:00; Sa 20:00-02:00". Returns null for any other text. Months and holidays need the calendar of '
'`saferoute import layer`.';
