create or replace function tasks.offer_senders(p_senders jsonb) returns void
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
begin
    perform core.lock_senders();
    update core.senders as s set prefixes = '{}'
    where s.prefixes <> '{}'
        and not p_senders @> jsonb_build_array(jsonb_build_object('channel', s.channel, 'provider', s.provider));
    insert into core.senders as s (channel, provider, place, prefixes, has_receipts, per_second)
    select o.channel, o.provider, o.place, o.prefixes, o.has_receipts, case
        -- Twilio's lowest rate is one SMS part or call a second. An upgrade must not slow an account that is in use.
        when o.provider = 'twilio' and not exists (select from core.alert_deliveries as d where d.provider = 'twilio')
            then 1
    end
    from jsonb_populate_recordset(null::core.senders, p_senders) as o
    on conflict (channel, provider) do update set
        place = excluded.place, prefixes = excluded.prefixes, has_receipts = excluded.has_receipts
    where (s.place, s.prefixes, s.has_receipts) <> (excluded.place, excluded.prefixes, excluded.has_receipts);
end
$$;

comment on function tasks.offer_senders(jsonb) is
'Records the workers'' providers in core.senders. A provider that is no longer listed keeps its limits, but serves no '
'address.';
alter function tasks.offer_senders(jsonb) owner to saferoute_tasks;
grant execute on function tasks.offer_senders(jsonb) to worker;
