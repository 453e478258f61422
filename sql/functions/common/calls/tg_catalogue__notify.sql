create or replace function core.tg_catalogue__notify() returns trigger
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    notify saferoute_catalogue;
    return null;
end
$$;

comment on function core.tg_catalogue__notify() is
'Notifies every API process that it must reload its cache of endpoint classes, rate limits and API keys.';
