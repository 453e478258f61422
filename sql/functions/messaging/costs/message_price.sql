create or replace function core.message_price(p_channel text, p_country text) returns numeric
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
-- This is PL/pgSQL so that the query plan is cached. It runs for every message of an alert.
begin
    return (
        select coalesce(max(c.cost) filter (where c.country = p_country), max(c.cost), 0)
        from core.message_costs as c
        where c.channel = p_channel
    );
end
$$;
comment on function core.message_price(text, text) is
'Returns the price of one part of a message. A country without a row in core.message_costs gets the highest price of the channel, so that spending is never underestimated.';
grant execute on function core.message_price(text, text) to saferoute_api, saferoute_auth, saferoute_tasks;
