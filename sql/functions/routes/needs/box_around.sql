create or replace function core.box_around(p_circle circle) returns box
language sql immutable parallel safe security invoker
as $$
select box(circle(center(p_circle), radius(p_circle) * sqrt(2)))
$$;

comment on function core.box_around(circle) is
'Returns the square that contains a circle. PostgreSQL''s own cast gives the square inside it. The function sets no '
'search_path, so that PostgreSQL can inline it.';
grant execute on function core.box_around(circle) to saferoute_api;
