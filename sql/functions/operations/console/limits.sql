create or replace function ops.limits() returns json
language plpgsql stable parallel unsafe security definer
set search_path = core, public, pg_temp
set jit = off
as $$
begin
    perform core.require_operator();
    return json_build_object(
        'rate_limits', (
            select json_agg(json_build_object(
                'class', l.class, 'description', c.description, 'subject', l.subject, 'api_key', k.name,
                'amount', l.amount, 'window_s', l.window_s, 'is_hard', l.is_hard
            ) order by l.class, l.subject, k.name nulls first)
            from core.rate_limits as l
            inner join core.endpoint_classes as c on c.class = l.class
            left join core.api_keys as k on k.api_key_id = l.api_key_id
        ),
        'connections', (
            select json_agg(json_build_object('consumer', b.consumer, 'allowed', b.allowed, 'used', b.used))
            from ops.connection_budget as b
        ),
        'manual', json_build_object(
            'rate_limits', 'reference/limits', 'connections', 'how-to/scale-out'
        )
    );
end
$$;

comment on function ops.limits() is
'Return the rate limits, and how many connections to this database server each component may use and is using.';
grant execute on function ops.limits() to operator, saferoute_api;
