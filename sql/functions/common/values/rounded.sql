create or replace function core.rounded(p_value float8, p_unit numeric) returns numeric
language sql immutable parallel safe security invoker
as $$
select floor(p_value * (1 / p_unit)::float8 + 0.5)::bigint * p_unit
$$;

comment on function core.rounded(float8, numeric) is
'Rounds p_value to the nearest multiple of a constant such as 0.1, with halves rounded up. This is faster than round(p_value::numeric, 1), whose cast converts the value to text and parses it again. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.rounded(float8, numeric) to saferoute_api, saferoute_tasks;
