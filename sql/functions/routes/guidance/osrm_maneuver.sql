create or replace function core.osrm_maneuver(p_maneuver core.maneuver, p_at point, p_clause text) returns text
language sql stable parallel safe security invoker
as $$
select concat(
    '{"type":"', core.osrm_type(p_maneuver), '","modifier":"' || p_maneuver.modifier, '","location":', core.osrm_position(p_at),
    ',"bearing_before":', core.whole_bearing(p_maneuver.bearing_before), ',"bearing_after":', core.whole_bearing(p_maneuver.bearing_after),
    case p_maneuver.type
        when 'roundabout left' then ',"roundabout_side":"left"'
        when 'roundabout right' then ',"roundabout_side":"right"'
    end,
    ',"instruction":' || to_json(core.capitalised(p_clause))::text, '}')
$$;

comment on function core.osrm_maneuver(core.maneuver, point, text) is
'Builds OSRM''s StepManeuver as JSON text. p_clause comes from core.maneuver_words. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.osrm_maneuver(core.maneuver, point, text) to saferoute_api;
