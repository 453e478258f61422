create or replace function core.help_entry(p_place core.help_place, p_local timestamp, p_country text) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return json_build_object(
        'name', p_place.name,
        'kind', p_place.kind,
        'lon', round(p_place.lon::numeric, 6),
        'lat', round(p_place.lat::numeric, 6),
        'address', core.address_text(p_place.street, p_place.house_number, p_country),
        'status', case when p_place.open_min is null then 'unknown' else 'open' end,
        'open_until', case
            when p_place.open_min < 10080
                then to_char(p_local + make_interval(mins => p_place.open_min), 'YYYY-MM-DD"T"HH24:MI')
        end,
        'opening_hours', p_place.opening_hours);
end
$$;

comment on function core.help_entry(core.help_place, timestamp, text) is
'Returns what api.help_nearby says of a place at a local time, apart from the walk there.';
grant execute on function core.help_entry(core.help_place, timestamp, text) to saferoute_api;
