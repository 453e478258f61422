create or replace function core.arc_surcharge(p_circle circle) returns text
language sql stable parallel safe security invoker
as $$
-- Most arcs are clear of both the rim and the centre. Their surcharge needs no subquery, which is far slower.
select format(
    $expression$
    case
        when (source_at <-> %1$L::point) > %2$L::float8 + length_m then 0
        when (source_at <-> %1$L::point) between 100 + length_m and %2$L::float8 - length_m
            then 20 * %2$L::float8
                * atanh((source_at <-> target_at) / ((source_at <-> %1$L::point) + (target_at <-> %1$L::point)))
        else coalesce((select i.surcharge_m from core.segment_in_circle(source_at, target_at, %3$L) as i), 0)
    end
    $expression$,
    center(p_circle), radius(p_circle), p_circle)
$$;

comment on function core.arc_surcharge(circle) is
'Builds the expression for the surcharge_m of core.segment_in_circle between the ends of a link in a query of '
'core.path_arcs. It is exact to 0.2 %. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.arc_surcharge(circle) to saferoute_api;
