create or replace function core.forbidden_crossings(p_crossings core.road_crossing[]) returns integer
language plpgsql immutable parallel safe security invoker
as $$
declare
    v_crossing core.road_crossing;
    v_count integer := 0;
begin
    foreach v_crossing in array coalesce(p_crossings, '{}') loop
        v_count := v_count + (v_crossing.crossing = 'forbidden')::integer;
    end loop;
    return v_count;
end
$$;

comment on function core.forbidden_crossings(core.road_crossing[]) is 'Returns how many of these crossings are at points tagged crossing=no.';
grant execute on function core.forbidden_crossings(core.road_crossing[]) to saferoute_api;
