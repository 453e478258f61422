create or replace function core.tile_version() returns bigint
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- Increase this number when tiles get new fields, because browsers cache the tiles of a version forever.
    v_format constant integer := 1;
begin
    -- Use the sum of the import and refresh times, in milliseconds. The latest time would not work as a version: a
    -- transaction that began first may commit last, and its older timestamp would leave the version unchanged.
    return v_format + 1000 * (
        coalesce((select sum(extract(epoch from c.imported_at)) from core.cities as c), 0)
        + coalesce((select sum(extract(epoch from r.refreshed_at)) from core.city_risk as r), 0)
    ) + coalesce((select sum(hashtext(p::text) & 1048575) from core.crime_precision as p), 0);
end
$$;

comment on function core.tile_version() is
'Returns the version number of the data behind the map tiles. It increases with every street import and every risk refresh that found changes, and it changes with core.crime_precision.';
grant execute on function core.tile_version() to saferoute_api;
