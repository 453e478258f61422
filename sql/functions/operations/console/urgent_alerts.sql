create or replace function ops.urgent_alerts() returns json
language plpgsql stable parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
begin
    perform core.require_operator();
    return to_json(array(
        select json_build_object('alert_id', a.alert_id, 'cause', a.cause, 'state', a.state, 'raised_at', a.raised_at)
        from ops.open_alerts as a
        where not a.is_drill
        order by a.state <> 'active', a.raised_at
        limit 20
    ));
end
$$;

comment on function ops.urgent_alerts() is
'List up to 20 open alerts except drills, the longest unanswered first. The result names no person and no place.';
grant execute on function ops.urgent_alerts() to operator, saferoute_api;
