-- Tests phone numbers, email addresses and names in the forms that people type and phones paste.
select plan(100);

-- Clear the consent ledger, because otherwise repeated invitations to one address would be rejected.
create function pg_temp.forget() returns void language sql security definer set search_path = core, public as $$
delete from core.contact_consents
$$;
-- Add a contact, remove it again, and return how it was stored.
create function pg_temp.added(p_channel text, p_address text, p_from_name text default 'Zoë') returns json language plpgsql as $$
declare
    v_contact json := api.add_contact(gen_random_uuid(), 'Mum', p_channel, p_address, p_from_name);
begin
    perform api.remove_contact((v_contact ->> 'contact_id')::uuid);
    perform pg_temp.forget();
    return v_contact;
end
$$;
update core.message_limits set amount = 1e6;
select tests.authenticate_as('00000000-0000-4000-8000-000000000001');

select
    is(
        pg_temp.added('sms', a.written) ->> 'address', a.right_one,
        format('%L is %s', btrim(a.written, E'\n'), a.right_one)
    )
from (
    values
    ('+44 (0)20 7946 0018', '+442079460018'),
    ('+44 020 7946 0018', '+442079460018'),
    ('0044 (0) 20-7946-0018', '+442079460018'),
    ('(+44) 20.7946.0018', '+442079460018'),
    (U&'\202A+44 20 7946 0018\202C', '+442079460018'),
    (U&'\2066+44\00A020\202F7946\20090018\2069', '+442079460018'),
    (U&'+44\200B20\20117946\22120018\FEFF', '+442079460018'),
    ('＋４４（０）２０－７９４６－００１８', '+442079460018'),
    ('+٤٤ ٢٠ ٧٩٤٦ ٠٠١٨', '+442079460018'),
    ('+९१ ९८७६५ ४३२१०', '+919876543210'),
    ('tel:+44-20-7946-0018', '+442079460018'),
    ('+39 06 6982 0000', '+390669820000'),
    ('+39 (0)6 6982 0000', '+390669820000'),
    ('+49 (0)30/1234567', '+49301234567'),
    ('+36 (06) 1 234 5678', '+3612345678'),
    ('+7 (8) 912 345-67-89', '+79123456789'),
    ('+7 800 555 35 35', '+78005553535'),
    ('+54 11 15 2345-6789', '+5491123456789'),
    ('+34 (0) 612 34 56 78', '+34612345678'),
    ('+1 (0)212 555 2368', '+12125552368'),
    ('+52 1 55 1234 5678', '+525512345678'),
    ('+52 (01) 55 1234 5678', '+525512345678'),
    ('+39 (0)347 123 4567', '+393471234567'),
    ('+39 (0)331 123 4567', '+3903311234567'),
    (E' +1 (202) 555-0123\n', '+12025550123')
) as a (written, right_one);

select
    throws_matching(
        format('select pg_temp.added(''sms'', %L)', a.written), 'Messages cannot be sent to this address',
        format('%L is refused', translate(a.written, E'\n', ' '))
    )
from unnest(array[
    '020 7946 0018', '(0)20 7946 0018', '442079460018', '+44 (0)20 7946 001', '+44 20 7946 0018 ext. 5', '+44 20 7946 0018 x5',
    'tel:+44-20-7946-0018;ext=5', '+44 20 7946 0018,,5', '+44 20 7946 0018 / 0019', '+49 30 123456/57', '+49 30 123456 / 123457',
    E'+49 30 123456\n57', '+44 20 7946 0018 +44 20 7946 0019', '+1 800 FLOWERS', '0011 64 21 123 456',
    '+44 20 7946 001²', '+49 (0)030 123456', '+999 1234 5678', '++44 20 7946 0018', '+', ''
]) as a (written);
select is(
    tests.error_detail($$select pg_temp.added('sms', '020 7946 0018')$$, 'SR045'),
    'Write a phone number with + and its country, as +44 20 7946 0018.',
    'a number without a country code is rejected with a hint on how to write it'
);

select is(pg_temp.added('email', a.written) ->> 'address', a.right_one, format('%L is %s', a.written, a.right_one))
from (
    values
    ('jörg@example.org', 'jörg@example.org'),
    ('JÖRG@Example.org', 'jörg@example.org'),
    ('joerg@münchen.example', 'joerg@münchen.example'),
    ('joerg@xn--mnchen-3ya.example', 'joerg@münchen.example')
) as a (written, right_one);
select lives_ok($$select api.add_contact(gen_random_uuid(), 'X', 'email', 'joerg@münchen.example', 'Zoë')$$, 'a mailbox with an international domain is added');
select throws_ok(
    $$select api.add_contact(gen_random_uuid(), 'X', 'email', 'Joerg@XN--MNCHEN-3YA.example', 'Zoë')$$, 'SR052', null,
    'another spelling of the same mailbox is a duplicate'
);

select is(pg_temp.added('email', 'a@mail.example', n.name) ->> 'from_name', n.name, n.name || ' is a name')
from unnest('{S.Kumar,Md.Rahim,St.John,J. Smith,Dr.Ng,A.De,J.R.R.Tolkien,S.Kim,J.Black,Dr.House,Mary.Jane,Zoë 2,Ph.D. Rao,O''Neil Jr.}'::text[] || array[
    'María José de la Cruz García López', 'Your daughter Ana', 'You Na Kim', 'Ana from next door', 'Prof. Ana Dias', 'Dot Smith', 'Ana!'
]) as n (name);
select
    throws_ok(
        format('select pg_temp.added(''email'', ''a@mail.example'', %L)', n.name), 'SR018', null, n.name || ' is refused'
    )
from unnest(array[
    'evil.com', 'Evil.Com', 'Bit.Ly', 'a.de', 'A.DE', 'S.Kumar.Com', 'Bank evil.co.uk', 'J.Top', 'evil。com', U&'evil.\200Bcom',
    'Call 0800 123 456', '٠٨٠٠١٢٣', 'пример.рф', 'a.xn--p1ai', 'Zoe@home', 'ｅｖｉｌ．ｃｏｍ', '𝐞𝐯𝐢𝐥.𝐜𝐨𝐦', 'evil[.]com', 'evil .com', 'evil dot com',
    'ｈｔｔｐ：／／evil', 'I know where you live. I am outside', 'I will find you', 'Ich finde dich', 'Scared yet?'
]) as n (name);

-- A value stored before a validation rule existed survives changes to other fields.
reset role;
update core.contacts set from_name = 'Zoe.Club', channel = 'sms', address = '+4402079460018';
select tests.authenticate_as('00000000-0000-4000-8000-000000000001');
select is(
    (select format('%s %s %s', c ->> 'name', c ->> 'from_name', c ->> 'address') from (
        select api.update_contact((api.my_contacts() -> 0 ->> 'contact_id')::uuid, name => 'Jörg') as c
    ) as u), 'Jörg Zoe.Club +4402079460018', 'changing the name does not revalidate the other fields'
);
