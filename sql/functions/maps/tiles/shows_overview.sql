create or replace function core.shows_overview(p_z integer) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    -- The table is briefly empty during an upgrade, and browsers would cache the empty tiles.
    return p_z between 8 and 11 and exists (select from core.overview_lines);
end
$$;

comment on function core.shows_overview(integer) is
'Returns whether tiles of this zoom are drawn from core.overview_lines instead of single edges.';
grant execute on function core.shows_overview(integer) to saferoute_api;
