create or replace function core.my_journeys(p_user_id uuid, p_before timestamptz, p_limit integer) returns json
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
-- The planner expects a few walks for each person, and would read and sort all of them for one page.
set enable_sort = off
set jit = off
as $$
declare
    v_size constant integer := core.page_size(p_limit);
begin
    return (
        select coalesce(json_agg(core.journey_summary(page.journey) order by (page.journey).started_at desc), '[]')
        from (
            select j as journey
            from core.journeys as j
            where j.user_id = p_user_id and j.started_at < coalesce(p_before, 'infinity') and j.erasing_since is null
            order by j.started_at desc
            -- Include ties, so that no journey falls between two pages.
            fetch first v_size rows with ties
        ) as page
    );
end
$$;

comment on function core.my_journeys(uuid, timestamptz, integer) is
'Returns the user''s journeys that started before p_before (all if it is null), newest first. The page has p_limit journeys, plus any that started at the same time as the last one.';
grant execute on function core.my_journeys(uuid, timestamptz, integer) to saferoute_api;
