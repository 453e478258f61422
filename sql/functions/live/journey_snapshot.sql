create or replace function live.journey_snapshot(
    p_journey_id uuid, p_since_seq bigint, p_precision text, p_show_route boolean default false
) returns json
language plpgsql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_snapshot constant json := core.journey_snapshot(p_journey_id, p_since_seq, p_precision);
begin
    if p_show_route then
        return (v_snapshot::jsonb || core.planned_route(p_journey_id, p_precision))::json;
    end if;
    return v_snapshot;
end
$$;

comment on function live.journey_snapshot(uuid, bigint, text, boolean) is
'Returns the current state of a walk for a watcher who connects or reconnects: state, arrival time, newest position, and the path recorded after the sequence number p_since_seq (0 for the whole path). p_precision is the precision of the watcher''s share link, or "exact" for the walker and their contacts. If p_show_route is true, the planned route and the destination are added.';
alter function live.journey_snapshot(uuid, bigint, text, boolean) owner to saferoute_live;
grant execute on function live.journey_snapshot(uuid, bigint, text, boolean) to authenticator;
