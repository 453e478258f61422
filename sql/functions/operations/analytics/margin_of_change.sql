create or replace function core.margin_of_change(p_crimes bigint, p_scatter float8, p_months integer) returns float8
language sql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
-- The last factor approximates Student's t for the months from which the scatter is estimated.
select greatest(1.96 * sqrt(p_crimes::float8), sqrt(p_scatter) * (1.96 + 2.7 / (2 * p_months - 2)))
$$;

comment on function core.margin_of_change(bigint, float8, integer) is
'Returns half the width of the 95 % interval of analytics.before_and_after. Wheeler and Ratcliffe take the sum of the four counts, p_crimes, as the variance, which holds if crimes are independent. They come in series, so the variance that the monthly differences show, p_scatter, is used if it is larger.';
