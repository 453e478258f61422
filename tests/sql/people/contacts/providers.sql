-- A walker sees whether the platform can send to a contact.
select plan(6);

create function pg_temp.seen() returns text language plpgsql as $$
begin
    perform tests.authenticate_as('00000000-0000-4000-8000-000000000001');
    return api.my_contacts() #>> '{0,has_provider}';
end
$$;
create function pg_temp.after(p_prefixes text[]) returns text language plpgsql as $$
begin
    set local role worker;
    perform tasks.offer_channel('sms', p_prefixes);
    return pg_temp.seen();
end
$$;

select tasks.offer_channel('email', '{}');
select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select is(
    api.add_contact(gen_random_uuid(), 'Mum', 'sms', '+442079460123', 'Zoë') ->> 'has_provider', null,
    'nothing is claimed about a channel on which no worker has reported'
);
select is(pg_temp.after('{""}'), 'true', 'a provider for all numbers');
select is(pg_temp.after('{}'), 'false', 'no provider');
select is(pg_temp.after('{+1,+44}'), 'true', 'a provider for the contact''s country');
select is(pg_temp.after('{+1}'), 'false', 'a provider only for another country');
reset role;
update core.channel_offers set offered_at = offered_at - interval '3 minutes';
select is(pg_temp.seen(), null, 'nothing is claimed once the workers have been silent for two minutes');
