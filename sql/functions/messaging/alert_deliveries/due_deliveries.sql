create or replace function core.due_deliveries(p_limit integer, p_before timestamptz default null) returns setof uuid
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query
    select d.delivery_id
    from core.sendable_deliveries as d
    where (d.claimed_until is null or d.claimed_until <= clock_timestamp())
        and d.next_attempt_at < coalesce(p_before, 'infinity')
        and not exists (select from core.awaited_sender(d.delivery_id, d.channel, d.address))
    order by d.next_attempt_at
    limit p_limit;
end
$$;

comment on function core.due_deliveries(integer, timestamptz) is
'Returns the ids of up to p_limit due and unclaimed deliveries, longest waiting first. p_before leaves out those that became due later.';
grant execute on function core.due_deliveries(integer, timestamptz) to saferoute_tasks;
