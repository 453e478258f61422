create or replace function core.calling_code(p_number text) returns text
language sql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select coalesce(
    substring(p_number from '^\+([17]|2[07]|3[0-469]|4[013-9]|5[1-8]|6[0-6]|8[1246]|9[0-58])'),
    substring(p_number from '^\+([1-9][0-9]{2})')
)
$$;

comment on function core.calling_code(text) is
'Returns the country calling code of an E.164 number, without the +. The code has one digit if it is 1 or 7, two digits if ITU-T E.164 lists it as a two-digit code, and otherwise three digits.';
grant execute on function core.calling_code(text) to saferoute_api, saferoute_auth, saferoute_tasks;
