create or replace function ops.server_map() returns json
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
begin
    perform core.require_operator();
    return json_build_object(
        'name', current_setting('cluster_name'),
        'version', split_part(current_setting('server_version'), ' ', 1),
        'standbys', (
            select coalesce(json_agg(to_json(s) order by s.is_lag_tolerant, s.name), '[]')
            from (
                select r.name, r.state, r.link, r.sync_state, r.is_lag_tolerant, r.replay_lag_s, r.unreplayed_bytes
                from ops.replication_health as r
            ) as s
        )
    );
end
$$;

comment on function ops.server_map() is
'Describe this server, and its standbys with their lag. Call this function on the primary.';
grant execute on function ops.server_map() to operator, saferoute_api;
