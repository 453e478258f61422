create or replace function tiles.risk(z integer, x integer, y integer, query_params json default '{}') returns bytea
language plpgsql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
begin
    return core.risk_tile(z, x, y, core.tile_week_hour(query_params ->> 'hour'));
end
$$;

comment on function tiles.risk(integer, integer, integer, json) is
'Returns a tile of street risk, from 0 to 1, at an hour of the week. Hour 0 is Monday 00:00 to 01:00, and 167 is the last hour of Sunday. Without an hour, it shows the weekly mean. A street without a risk value is not covered by any source, and is not known to be safe.';
alter function tiles.risk(integer, integer, integer, json) owner to saferoute_api;
grant execute on function tiles.risk(integer, integer, integer, json) to authenticator, analyst;
