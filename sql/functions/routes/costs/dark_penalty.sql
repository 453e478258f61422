create or replace function core.dark_penalty(p_link core.road_links, p_lamps_off text[]) returns float8
language sql immutable parallel safe security invoker
as $$
select
    p_link.night_penalty::float8 + p_link.quiet_penalty
    + case when p_lamps_off <> '{}' and p_link.lamp_hours = any(p_lamps_off) then p_link.unlit_penalty else 0 end
$$;

comment on function core.dark_penalty(core.road_links, text[]) is
'Returns all that a search adds to a link''s risk only after dark. p_lamps_off comes from core.lamps_off. The function '
'sets no search_path, so that PostgreSQL can inline it, and drop the test of the lamps if none are off.';
grant execute on function core.dark_penalty(core.road_links, text[]) to saferoute_api;
