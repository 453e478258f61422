create or replace function core.is_feed_due(p_feed core.feeds, p_at timestamptz) returns boolean
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select
    extract(hour from p_at at time zone c.time_zone) between 3 and 5
    and p_feed.checked_at < p_at - case
        when p_feed.content = 'map' and p_feed.error is null then interval '30 days'
        else interval '12 hours'
    end
from core.cities as c
where c.city_id = p_feed.city_id
$$;

comment on function core.is_feed_due(core.feeds, timestamptz) is
'Returns whether the workers should refresh a feed now. They do so from 3:00 to 6:00 in the city, when few people walk: crimes every night, and maps every 30 days. A failed refresh is repeated the next night.';
