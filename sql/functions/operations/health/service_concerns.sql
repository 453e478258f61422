create or replace function core.service_concerns() returns table (concern text, state text, says text, remedy text)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query
    -- A webhook or a push address is one user's own server, so its failure is no reason to wake the operator.
    select
        'services',
        case when o.state = 'down' and o.service not in ('webhook', 'web_push') then 'red' else 'yellow' end,
        format(
            '%s has failed since %s UTC: %s',
            o.service, to_char(o.failing_since at time zone 'UTC', 'YYYY-MM-DD HH24:MI'), o.error
        ),
        null::text
    from ops.outbound_health as o
    where o.state in ('down', 'failing');
end
$$;

comment on function core.service_concerns() is
'Lists the outside services that fail, for ops.verdict.';
