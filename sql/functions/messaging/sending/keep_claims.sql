create or replace function core.keep_claims(p_claim_ids uuid[], p_lease interval) returns void
language sql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
-- Skip locked deliveries, because this statement does not take their walkers' locks. The next renewal includes them.
update core.alert_deliveries as d set claimed_until = clock_timestamp() + p_lease
where d.delivery_id = any(array(
    select l.delivery_id from core.alert_deliveries as l
    where l.claim_id = any(p_claim_ids) and l.state = 'queued' and l.claimed_until is not null
    for no key update skip locked
));
update core.outbound_messages as m set claimed_until = clock_timestamp() + p_lease
where m.claim_id = any(p_claim_ids) and m.status = 'claimed'
$$;

comment on function core.keep_claims(uuid[], interval) is
'Renews the leases of running attempts for p_lease from now. An expired lease is renewed too, unless the attempt has ended or another worker has claimed the row.';
grant execute on function core.keep_claims(uuid[], interval) to saferoute_tasks;
