create or replace function tiles.local(z integer, x integer, y integer, query_params json default '{}') returns bytea
language plpgsql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
begin
    return core.local_tile(z, x, y);
end
$$;

comment on function tiles.local(integer, integer, integer, json) is
'Returns a tile of the closures and help points of local layers, with the fields kind, name, starts_at, ends_at, '
'closed_hours and opening_hours.';
alter function tiles.local(integer, integer, integer, json) owner to saferoute_api;
grant execute on function tiles.local(integer, integer, integer, json) to authenticator, analyst;
