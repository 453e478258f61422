create or replace function core.service_concerns() returns table (concern text, state text, says text, remedy text)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- These are one user's own server, or no alert depends on them. Their failure must not wake the operator.
    v_can_wait constant text[] := '{webhook,web_push,osrm,valhalla,google_routes}'::text[]
        || array(select m.provider from core.ai_models as m);
begin
    return query
    select
        'services',
        case when o.state = 'down' and o.service <> all(v_can_wait) then 'red' else 'yellow' end,
        format(
            '%s has failed since %s UTC: %s',
            o.service, to_char(o.failing_since at time zone 'UTC', 'YYYY-MM-DD HH24:MI'), o.error
        ),
        format(
            'This ends with its next successful call. If you no longer use it, run '
            '`saferoute psql -c "delete from core.outbound_services where service = %L"`.',
            o.service
        )
    from ops.outbound_health as o
    where o.state in ('down', 'failing')
        -- A sender that the workers no longer have serves no address.
        and (select bool_and(s.prefixes = '{}') from core.senders as s where s.provider = o.service) is not true;
end
$$;

comment on function core.service_concerns() is
'Lists the outside services that fail, for ops.verdict.';
