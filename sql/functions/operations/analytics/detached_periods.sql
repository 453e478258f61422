create or replace function analytics.detached_periods() returns timestamptz[]
language plpgsql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
begin
    if not exists (select 1 from core.published_periods) then
        raise warning 'No crimes have been published for analysts yet'
        using hint = 'They are missing from all views until a city is imported and `saferoute migrate` has finished.';
    end if;
    -- core.periods would read three more pages of the catalogue for each month, in every query of an analyst.
    return array(
        select p.lower_bound from core.published_periods as p
        where p.period not in (
            select i.inhrelid from pg_catalog.pg_inherits as i
            where i.inhparent = 'core.crime_data'::regclass and not i.inhdetachpending
        )
    );
end
$$;

comment on function analytics.detached_periods() is
'Returns the starts of the partitions that have been detached or dropped since their crimes were published. The views '
'leave those crimes out.';
grant execute on function analytics.detached_periods() to analyst, saferoute_api;
