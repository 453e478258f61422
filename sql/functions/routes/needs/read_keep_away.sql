create or replace function core.read_keep_away(p_places json) returns circle[]
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_valid constant jsonpath := 'strict $ ? (@.lon.abs() <= 180 && @.lat.abs() <= 90 && @.radius_m >= 10
        && @.radius_m <= 1000)';
    v_places jsonb;
    v_place jsonb;
    v_circles circle[];
begin
    begin
        v_places := coalesce(nullif(p_places::jsonb, 'null'), '[]');
    exception
        when data_exception then v_places := '{}'; -- PostgreSQL's own error may quote the places.
    end;
    if jsonb_typeof(v_places) <> 'array' or v_places -> 10 is not null then
        perform core.fail_on_argument('SR018', 'keep_away must be a list of at most 10 places.', 'keep_away');
    end if;
    for v_n in 1..jsonb_array_length(v_places) loop
        v_place := v_places -> (v_n - 1);
        if (case when v_place @? v_valid then v_place - '{lon,lat,radius_m}'::text[] end) is distinct from '{}' then
            perform core.fail_on_argument('SR018', format(
                'Place %s of keep_away must have three numbers and nothing else: lon (-180 to 180), lat (-90 to 90) '
                'and radius_m (10 to 1000).', v_n), 'keep_away');
        end if;
        v_circles[v_n] := circle(
            point((v_place -> 'lon')::float8, (v_place -> 'lat')::float8), (v_place -> 'radius_m')::float8);
    end loop;
    return v_circles;
end
$$;

comment on function core.read_keep_away(json) is
'Parses the argument keep_away into the circles of core.walker_needs, or null if it has none. Raises SR018, which '
'never quotes a place.';
grant execute on function core.read_keep_away(json) to saferoute_api;
