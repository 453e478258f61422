create or replace function tasks.note_provider_failed(p_claim_id uuid, p_provider text, p_error text, p_is_final boolean) returns void
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_delivery core.alert_deliveries;
begin
    perform core.lock_walker(d.user_id, 'shared') from core.alert_deliveries as d where d.claim_id = p_claim_id;
    select d.* into v_delivery from core.alert_deliveries as d where d.claim_id = p_claim_id for no key update;
    perform core.keep_claims(array[p_claim_id], '10 s');
    if v_delivery.delivery_id is null then
        -- `saferoute messages test` reports these failures even if a later provider sends the message.
        update core.outbound_messages as m set
            error = concat_ws('; ', m.error, case when starts_with(p_error, p_provider) then p_error else p_provider || ': ' || p_error end)
        where m.claim_id = p_claim_id and m.status = 'claimed' and m.template = 'test';
        return;
    end if;
    -- Only a change is recorded, because a provider that is down can fail the same message hundreds of times.
    update core.delivery_providers as p set outcome = case when p_is_final then 'refused' else 'failed' end
    where p.delivery_id = v_delivery.delivery_id and p.provider = p_provider
        and (p.outcome = 'untried' or p_is_final and p.outcome in ('failed', 'deferred'));
    if found then
        perform core.append_alert_event(v_delivery.alert_id, 'failed', v_delivery.delivery_id, jsonb_build_object(
            'channel', v_delivery.channel, 'provider', p_provider, 'attempt', v_delivery.attempts, 'error', left(p_error, 200), 'final', false
        ));
    end if;
end
$$;

comment on function tasks.note_provider_failed(uuid, text, text, boolean) is
'Records that one of several providers did not take a claimed message, and renews the lease so that the worker can try the next. After a final refusal, that provider is not asked again. p_error must not contain an address.';
alter function tasks.note_provider_failed(uuid, text, text, boolean) owner to saferoute_tasks;
grant execute on function tasks.note_provider_failed(uuid, text, text, boolean) to worker;
