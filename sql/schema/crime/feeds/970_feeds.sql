create or replace view ops.feeds as
select
    c.name as city,
    f.content,
    f.url,
    f.source,
    f.credit,
    f.licence,
    f.checked_at,
    f.grown_at,
    case
        when f.error is not null then 'The last refresh failed: ' || f.error
        when f.checked_at < now() - case f.content when 'map' then interval '33 days' else interval '3 days' end
            then format('It has not been refreshed since %s. Check that a worker takes the bulk queue.', f.checked_at::date)
        -- Some police forces publish only once a quarter.
        when f.grown_at < now() - interval '100 days'
            then format('It has brought nothing new since %s. The publisher may have moved to another address.', f.grown_at::date)
    end as problem
from core.feeds as f
inner join core.cities as c on f.city_id = c.city_id;
comment on view ops.feeds is 'The feeds of crimes and maps. The column problem says if a feed fails, is not refreshed, or has stopped growing.';
grant select on ops.feeds to operator;
