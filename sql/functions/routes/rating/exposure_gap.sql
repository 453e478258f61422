create or replace function core.exposure_gap(p_lower_m float8, p_higher_m float8) returns text
language sql immutable parallel safe security invoker
as $$
select case
    when p_lower_m <= least(0.8 * p_higher_m, p_higher_m - 10) then 'clear'
    when p_lower_m < 0.95 * p_higher_m then 'small'
    else 'negligible'
end
$$;

comment on function core.exposure_gap(float8, float8) is
'Returns how far one exposure is below another. Only a clear gap is given as a percentage: of the walks in Baltimore '
'that gained less than 20 %, a third later passed more violence than the shortest. The function sets no search_path, '
'so that PostgreSQL can inline it.';
grant execute on function core.exposure_gap(float8, float8) to saferoute_api;
