create or replace function tiles.incidents(z integer, x integer, y integer, query_params json default '{}') returns bytea
language plpgsql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
begin
    return core.incident_tile(z, x, y);
end
$$;

comment on function tiles.incidents(integer, integer, integer, json) is
'Returns a tile of police-reported crimes in the last 12 months of the data, counted in squares. The centre of each square has the counts incidents and street_violence.';
alter function tiles.incidents(integer, integer, integer, json) owner to saferoute_api;
grant execute on function tiles.incidents(integer, integer, integer, json) to authenticator, analyst;
