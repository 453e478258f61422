create or replace function core.searched_aversions(p_aversions float8[], p_max_detour float8) returns float8[]
language plpgsql immutable parallel safe security invoker
as $$
declare
    -- These lower aversions are the fallbacks if a walk exceeds the detour limit. Finer steps would find hardly any
    -- other walks.
    v_steps constant float8[] := case when p_max_detour is null then '{}' else '{0,0.5,1,2,4,7}' end;
begin
    return array(
        select distinct a from unnest(p_aversions || v_steps) as a
        where a <= any(p_aversions)
        order by a desc
    );
end
$$;

comment on function core.searched_aversions(float8[], float8) is
'Returns the aversions to search, in descending order: the requested ones and, if there is a detour limit, lower ones to fall back on.';
grant execute on function core.searched_aversions(float8[], float8) to saferoute_api;
