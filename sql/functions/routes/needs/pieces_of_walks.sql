create or replace function core.pieces_of_walks(p_trip core.trip, p_walks core.found_walk[]) returns core.near_piece[]
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_generic_plan'
as $$
begin
    if p_trip.entered_circles is null then
        return null;
    end if;
    return p_trip.near_pieces || core.near_pieces(p_trip, p_trip.entered_circles, array(
        select unnest(w.edge_ids) from unnest(p_walks) as w
        except
        select p.edge_id from unnest(p_trip.near_pieces) as p
    ));
end
$$;

comment on function core.pieces_of_walks(core.trip, core.found_walk[]) is
'Returns the trip''s near_pieces and those of all other edges of these walks, or null if no stop lies in a circle. '
'The walks share most of their way out of a circle, so they are measured together.';
grant execute on function core.pieces_of_walks(core.trip, core.found_walk[]) to saferoute_api;
