create or replace function core.sender_numbers(p_number text) returns text[]
language sql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select array[p_number] || case
    -- Mexico's mobile numbers once had a 1 after the country code, and Argentina's have a 9 that people leave out.
    when p_number ~ '^\+(521|549)[0-9]{10}$' then array[left(p_number, 3) || substr(p_number, 5)]
    when p_number ~ '^\+52[0-9]{10}$' then array['+521' || substr(p_number, 4)]
    when p_number ~ '^\+54[0-9]{10}$' then array['+549' || substr(p_number, 4)]
    -- A leading 9 was added to Brazil's mobile numbers, and some networks still drop it.
    when p_number ~ '^\+55[0-9]{2}[6-9][0-9]{7}$' then array[left(p_number, 5) || '9' || substr(p_number, 6)]
    when p_number ~ '^\+55[0-9]{2}9[6-9][0-9]{7}$' then array[left(p_number, 5) || substr(p_number, 7)]
end
$$;
comment on function core.sender_numbers(text) is
'Returns the forms in which the number of an SMS sender may be stored. Networks report some numbers differently from how people write them.';
grant execute on function core.sender_numbers(text) to saferoute_tasks;
