create or replace function core.crossing_danger(p_route core.offered_walk) returns float8
language sql immutable parallel safe security invoker
as $$
select case
    when p_route.unmarked_crossings <> '{}'
        then 100 * cardinality(p_route.unmarked_crossings) + 900 * core.forbidden_crossings(p_route.unmarked_crossings)
    else 0
end
$$;

comment on function core.crossing_danger(core.offered_walk) is
'Returns how much exposure it is worth to avoid a walk''s crossings: 100 for an unmarked one, and 1,000 for a '
'forbidden one. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.crossing_danger(core.offered_walk) to saferoute_api;
