create or replace function core.follows_fast_road(p_fast_m float8) returns boolean
language sql immutable parallel safe security invoker
as $$
select p_fast_m >= 50
$$;

comment on function core.follows_fast_road(float8) is
'Returns whether these metres along fast roads deserve a warning. A shorter piece is usually the way across one. The '
'function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.follows_fast_road(float8) to saferoute_api;
