create or replace function core.is_same_way(p_one core.walk_segment, p_other core.walk_segment) returns boolean
language sql immutable parallel safe security invoker
as $$
select coalesce(p_one.name = p_other.name, p_one.name is null and p_other.name is null and p_one.kind = p_other.kind)
$$;

comment on function core.is_same_way(core.walk_segment, core.walk_segment) is
'Returns whether two segments have the same name, or have no name and are of the same kind. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.is_same_way(core.walk_segment, core.walk_segment) to saferoute_api;
