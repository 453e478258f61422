create or replace function core.note_provider_accepted(p_delivery core.alert_deliveries, p_provider text) returns boolean
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    update core.delivery_providers as p set
        outcome = 'accepted',
        receipt_due_at = case
            when p.has_receipts and p_delivery.kind in ('alert', 'duress', 'updated', 'reminder') then clock_timestamp() + interval '1 minute'
        end
    where p.delivery_id = p_delivery.delivery_id and p.provider = p_provider and p.outcome not in ('accepted', 'refused');
    return found;
end
$$;

comment on function core.note_provider_accepted(core.alert_deliveries, text) is
'Records that one of several providers has accepted a delivery. For a call for help, the provider then has one minute to report its delivery, if it has receipts. Returns false if this is known already, or if the delivery has only one provider.';
grant execute on function core.note_provider_accepted(core.alert_deliveries, text) to saferoute_tasks;
