create or replace function core.uncapped_risk(
    p_all_density float8, p_street_density float8, p_all_factor float8, p_street_factor float8
) returns float8
language sql immutable parallel safe security invoker
as $$
select case when p_all_density is not null then
    round(greatest(0, p_all_density * p_all_factor + p_street_density * p_street_factor) * 1e4) / 1e4
end
$$;

comment on function core.uncapped_risk(float8, float8, float8, float8) is
'Returns a link''s risk to four decimals, or null if it has no crime data. It can exceed 1. The function sets no '
'search_path, so that PostgreSQL can inline it.';
grant execute on function core.uncapped_risk(float8, float8, float8, float8) to analyst;
