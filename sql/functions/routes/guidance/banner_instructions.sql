create or replace function core.banner_instructions(p_maneuver core.maneuver, p_text json, p_length_m numeric) returns text
language sql stable parallel safe security invoker
as $$
select concat(
    '[{"distanceAlongGeometry":', p_length_m, ',"primary":{"text":', p_text, ',"type":"', core.osrm_type(p_maneuver),
    '","modifier":"' || p_maneuver.modifier, '","components":[{"type":"text","text":', p_text, '}]}}]')
$$;

comment on function core.banner_instructions(core.maneuver, json, numeric) is
'Builds OSRM''s bannerInstructions, as JSON text, for a step that is p_length_m metres long and ends with p_maneuver. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.banner_instructions(core.maneuver, json, numeric) to saferoute_api;
