create or replace function tasks.plan_providers(p_claim_id uuid, p_providers text[], p_with_receipts text[]) returns json
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_delivery core.alert_deliveries;
    v_address text;
begin
    perform core.lock_walker(d.user_id, 'shared') from core.alert_deliveries as d where d.claim_id = p_claim_id;
    select d.* into v_delivery from core.alert_deliveries as d
    where d.claim_id = p_claim_id and d.state = 'queued' and d.claimed_until is not null
    for no key update;
    if found then
        v_address := v_delivery.address;
        -- The settings may have changed since the last attempt.
        delete from core.delivery_providers as p where p.delivery_id = v_delivery.delivery_id and p.provider <> all(p_providers);
        insert into core.delivery_providers (delivery_id, provider, has_receipts)
        select v_delivery.delivery_id, n.provider, n.provider = any(p_with_receipts) from unnest(p_providers) as n (provider)
        on conflict do nothing;
        p_providers := array(
            select p.provider from core.delivery_providers as p
            where p.delivery_id = v_delivery.delivery_id and p.outcome not in ('accepted', 'refused')
            order by
                p.outcome = 'deferred',
                -- A provider that left an earlier message to another one would probably lose this one too.
                exists (
                    select from core.alert_deliveries as d
                    inner join core.delivery_providers as e using (delivery_id)
                    where d.alert_id = v_delivery.alert_id and d.address = v_address
                        and e.provider = p.provider and e.outcome = 'accepted' and d.provider <> e.provider
                ),
                array_position(p_providers, p.provider)
        );
    else
        select m.address into v_address from core.outbound_messages as m where m.claim_id = p_claim_id and m.status = 'claimed';
        if not found then
            return null;
        end if;
    end if;
    return json_build_object(
        'providers', p_providers,
        'blocked_sender', (select max(c.blocked_by) from core.contacts as c where c.channel = 'sms' and c.address = v_address)
    );
end
$$;

comment on function tasks.plan_providers(uuid, text[], text[]) is
'Records the providers that could send a claimed message, and which of them have receipts. Returns "providers", those that may still get it, in order, and "blocked_sender", our sender that the recipient has blocked, if any. Returns null if the claim has ended.';
alter function tasks.plan_providers(uuid, text[], text[]) owner to saferoute_tasks;
grant execute on function tasks.plan_providers(uuid, text[], text[]) to worker;
