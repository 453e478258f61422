create or replace function core.distance_to_box(p_at point, p_box box) returns float8
language sql immutable parallel safe security invoker
as $$
select p_at <-> point(
    least(greatest(p_at[0], (p_box[1])[0]), (p_box[0])[0]), least(greatest(p_at[1], (p_box[1])[1]), (p_box[0])[1]))
$$;

comment on function core.distance_to_box(point, box) is
'Returns the same as the operator <->, which is slower because it measures all four sides. The function sets no '
'search_path, so that PostgreSQL can inline it.';
grant execute on function core.distance_to_box(point, box) to saferoute_api;
