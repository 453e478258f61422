create or replace function core.report_total(p_user_id uuid, p_kind text, p_parameters jsonb) returns integer
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_routes constant jsonb := p_parameters -> 'routes';
    v_most constant integer := 500;
    v_known constant text[] := case p_kind
        when 'route_safety' then array['routes', 'with_walks']
        when 'export' then array[]::text[]
        else array['journey_id']
    end;
    v_unknown text;
begin
    if jsonb_typeof(p_parameters) is distinct from 'object' then
        perform core.fail('SR018', 'parameters must be a JSON object.');
    elsif coalesce(p_kind not in ('journey_report', 'gpx', 'export', 'route_safety'), true) then
        perform core.fail('SR018', 'kind must be journey_report, gpx, export or route_safety.');
    end if;
    select k.name into v_unknown from jsonb_object_keys(jsonb_strip_nulls(p_parameters) - v_known) as k (name) limit 1;
    if found then
        perform core.fail('SR018', format('parameters.%s is not a parameter of a report of kind %s', left(v_unknown, 40), p_kind));
    elsif p_kind in ('journey_report', 'gpx') then
        if coalesce(p_parameters ->> 'journey_id', '') !~ '^[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}$' then
            perform core.fail('SR018', 'parameters.journey_id must be a UUID.');
        end if;
        perform core.own_journey(p_user_id, (p_parameters ->> 'journey_id')::uuid);
    elsif p_kind = 'route_safety' then
        if jsonb_typeof(v_routes) is distinct from 'array' then
            perform core.fail('SR018', 'parameters.routes must be an array.');
        elsif jsonb_array_length(v_routes) not between 1 and v_most then
            perform core.fail('SR018', format('parameters.routes has %s routes. Send 1 to %s.', jsonb_array_length(v_routes), v_most));
        elsif jsonb_typeof(p_parameters -> 'with_walks') not in ('boolean', 'null') then
            perform core.fail('SR018', 'parameters.with_walks must be true or false.');
        end if;
        return jsonb_array_length(v_routes);
    end if;
    return 1;
end
$$;

comment on function core.report_total(uuid, text, jsonb) is
'Validate a report''s parameters and return its number of parts: the number of routes for route_safety, otherwise 1. Raises SR018 for invalid parameters, and SR002 if the journey is not the user''s.';
grant execute on function core.report_total(uuid, text, jsonb) to saferoute_api;
