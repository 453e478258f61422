create or replace function tasks.offer_senders(p_senders jsonb) returns void
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
set lock_timeout = '250 ms'
as $$
begin
    with changed as (
        select s.channel, s.provider, o.place, o.has_receipts, coalesce(o.prefixes, '{}') as prefixes
        from core.senders as s
        left join jsonb_populate_recordset(null::core.senders, p_senders) as o
            on s.channel = o.channel and s.provider = o.provider
        where s.prefixes <> coalesce(o.prefixes, '{}') or (s.place, s.has_receipts) <> (o.place, o.has_receipts)
        for no key update of s skip locked
    )

    update core.senders as s set
        prefixes = c.prefixes, place = coalesce(c.place, s.place),
        has_receipts = coalesce(c.has_receipts, s.has_receipts)
    from changed as c
    where s.channel = c.channel and s.provider = c.provider;
    begin
        insert into core.senders (channel, provider, place, prefixes, has_receipts, per_second)
        select o.channel, o.provider, o.place, o.prefixes, o.has_receipts, case
            -- Twilio's lowest rate is one SMS part or call a second. An upgrade must not slow an account in use.
            when o.provider = 'twilio'
                and not exists (select from core.alert_deliveries as d where d.provider = 'twilio') then 1
        end
        from jsonb_populate_recordset(null::core.senders, p_senders) as o
        where not exists (select from core.senders as s where s.channel = o.channel and s.provider = o.provider)
        on conflict do nothing;
    exception when lock_not_available then
        return; -- An operator has added one of these rows, and not committed yet.
    end;
end
$$;

comment on function tasks.offer_senders(jsonb) is
'Records the workers'' providers in core.senders. A provider that is no longer listed keeps its limits, but serves no '
'address. It writes only if the workers'' settings have changed, and leaves a row that an operator is editing to its '
'next run.';
alter function tasks.offer_senders(jsonb) owner to saferoute_tasks;
grant execute on function tasks.offer_senders(jsonb) to worker;
