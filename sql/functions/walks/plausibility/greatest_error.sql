create or replace function core.greatest_error(p_accuracy_m real) returns float8
language sql immutable parallel safe security invoker
as $$
select 2::float8 * coalesce(p_accuracy_m, 0)
$$;

comment on function core.greatest_error(real) is
'Returns how many metres a position may be wrong. A phone''s accuracy is the radius that holds 68 % of its positions, '
'so one in three lies beyond it. With normal errors, twice that radius holds 99 %. The function sets no '
'search_path, so that PostgreSQL can inline it.';
grant execute on function core.greatest_error(real) to saferoute_api, saferoute_tasks;
