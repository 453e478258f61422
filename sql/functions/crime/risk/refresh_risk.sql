create or replace function core.refresh_risk(
    out rebuilt_cities integer, out applied_changes bigint, out published_links bigint
)
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- Apply at most this many changes per batch, to limit memory: the query plan takes 350 bytes for each change id.
    v_most constant integer := 500000;
    v_waiting bigint[];
    v_change_ids bigint[];
    v_inexact integer[] := '{}';
    v_city record;
begin
    -- A city is rebuilt if its map, a category's weight or the archived months have changed, or its test is out of date
    -- (core.is_risk_test_current). Small changes wait (core.risk_tolerance), but reports by people never do.
    -- The lock lasts until commit, so the next refresh sees everything that this one wrote.
    perform pg_advisory_xact_lock(hashtext('core.refresh_risk'));
    perform core.publish_incidents();
    -- Apply exactly the changes that are visible now. One that commits later waits for the next refresh.
    v_waiting := array(select c.change_id from core.crime_changes as c);
    applied_changes := cardinality(v_waiting);
    rebuilt_cities := 0;
    published_links := 0;
    for v_first in 1..greatest(1, applied_changes) by v_most loop
        v_change_ids := v_waiting[v_first:v_first + v_most - 1];
        for v_city in
            select c.city_id, r.*
            from core.cities as c cross join lateral core.refresh_city_risk(c.city_id, v_change_ids) as r
            where c.city_id <> all(v_inexact)
            order by c.city_id
        loop
            rebuilt_cities := rebuilt_cities + v_city.is_rebuilt::integer;
            published_links := published_links + v_city.published_links;
            if not v_city.is_exact then
                v_inexact := v_inexact || v_city.city_id;
            end if;
        end loop;
        delete from core.crime_changes as c where c.change_id = any(v_change_ids);
    end loop;
    rebuilt_cities := rebuilt_cities + cardinality(v_inexact);
    published_links := published_links + coalesce((
        select sum(r.published_links)
        from unnest(v_inexact) as i (city_id) cross join lateral core.refresh_city_risk(i.city_id, '{}') as r
    ), 0);
    if applied_changes + rebuilt_cities > 0 then
        perform core.refresh_usable_sources();
    end if;
end
$$;

comment on function core.refresh_risk() is
'Update the risk of every city from its crimes, the accepted incident reports of users, the crime categories, the areas that the crime sources cover, and the map. Changes are applied incrementally if possible, and otherwise the city is rebuilt. Returns the numbers of rebuilt cities, applied changes, and links whose published risk changed.';
