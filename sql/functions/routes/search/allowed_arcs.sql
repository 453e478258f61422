create or replace function core.allowed_arcs(p_arcs text, p_trip core.trip) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_is_barred constant text := concat_ws(
        ' or ',
        case when p_trip.avoided <> '{}' then format('core.edge_keys(e) && %L::bigint[]', p_trip.avoided) end,
        case when p_trip.is_step_free then 'core.is_step_barrier(e)' end
    );
    v_arcs text := p_arcs;
begin
    if v_is_barred <> '' then
        v_arcs := format('select * from (%s) as v where arc not in (%s)', v_arcs, core.edges_in_bounds(v_is_barred));
    end if;
    if p_trip.kept_away <> '{}' then
        v_arcs := format('select * from (%s) as v where arc <> all(%L::bigint[])', v_arcs, p_trip.kept_away);
    end if;
    return v_arcs;
end
$$;

comment on function core.allowed_arcs(text, core.trip) is
'Limits a query of core.path_arcs to the arcs that a trip may pass: no street to avoid, no barrier to a step-free '
'walk, and no way into a place to keep away from. The arcs at its stops remain.';
grant execute on function core.allowed_arcs(text, core.trip) to saferoute_api;
