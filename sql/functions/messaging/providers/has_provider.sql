create or replace function core.has_provider(p_channel text, p_address text) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return (
        select exists (select from unnest(o.prefixes) as p (prefix) where starts_with(p_address, p.prefix))
        from core.channel_offers as o
        where o.channel = p_channel and o.offered_at > statement_timestamp() - interval '2 minutes'
    );
end
$$;

comment on function core.has_provider(text, text) is
'Returns whether the workers have a provider for this address. Returns null if no worker has said so either way in the last two minutes.';
grant execute on function core.has_provider(text, text) to saferoute_api, saferoute_auth;
