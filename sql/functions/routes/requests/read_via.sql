create or replace function core.read_via(p_via json) returns geometry[]
language plpgsql stable parallel safe security invoker
as $$
declare
    v_most constant integer := 8;
begin
    if p_via is null or json_typeof(p_via) = 'null' then
        return '{}';
    end if;
    if json_typeof(p_via) <> 'array' or json_array_length(p_via) > v_most or exists (
        select from json_array_elements(p_via) as v (place)
        where case when json_typeof(v.place) = 'array' then
            json_array_length(v.place) <> 2
            or json_typeof(v.place -> 0) <> 'number' or json_typeof(v.place -> 1) <> 'number' else true end
    ) then
        perform core.fail('SR171');
    end if;
    return array(
        select core.position((v.place ->> 0)::float8, (v.place ->> 1)::float8)
        from json_array_elements(p_via) with ordinality as v (place, n)
        order by v.n
    );
end
$$;

comment on function core.read_via(json) is
'Parse [[lon, lat], ...] into at most 8 points (EPSG:4326). Null gives an empty array. Raises SR171 for any other input.';
grant execute on function core.read_via(json) to saferoute_api;
