create or replace function core.message_country(p_number text) returns text
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
-- This is PL/pgSQL so that the query plan is cached. It runs for every message of an alert.
begin
    return (
        select coalesce(
            (
                select c.country from core.message_costs as c
                where c.channel = 'sms' and starts_with(p_number, '+' || c.country)
                order by length(c.country) desc
                limit 1
            ),
            core.calling_code(p_number)
        )
    );
end
$$;

comment on function core.message_country(text) is
'Returns the prefix under which an E.164 number is limited and priced: its longest match in core.message_costs, or else its calling code.';
grant execute on function core.message_country(text) to saferoute_api, saferoute_auth, saferoute_tasks;
