create or replace function core.avoided_keys(p_city_ids integer[], p_names text[], p_lamps_off text[]) returns bigint[]
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
set enable_seqscan = 'off'
set enable_bitmapscan = 'off'
set jit = 'off'
as $$
declare
    v_keys bigint[] := '{}';
    v_key bigint;
    v_name text;
begin
    foreach v_name in array p_names loop
        v_key := core.street_key(v_name);
        v_keys := v_keys || v_key;
        if v_key = core.street_key('unlit streets') then
            v_keys := v_keys || array(select hashtextextended(h, 1) from unnest(p_lamps_off) as h);
        elsif v_key <> core.street_key('the steps') and not exists (
            select from core.road_edges as e
            where core.street_key(core.street_name(coalesce(e.name, e.sidewalk_of), e.highway)) = v_key
                and e.city_id = any(p_city_ids)
        ) then
            perform core.fail('SR170', v_name);
        end if;
    end loop;
    return v_keys;
end
$$;

comment on function core.avoided_keys(integer[], text[], text[]) is
'Returns the keys of the streets to avoid, which a search compares with the core.edge_keys of the edges that it '
'reaches. Names match those in a walk''s steps. Raises SR170 for an unknown name, but never for "the steps" or "unlit '
'streets". The latter include the ways that have p_lamps_off.';
grant execute on function core.avoided_keys(integer[], text[], text[]) to saferoute_api;
