-- migration: data slow
-- also applied as sha256:1015254739a33db12ef18331596249ec248698095523bae9aed35cb8c015d6c6
-- Stored opening hours become unknown until the map is imported again, unless the tag has only weekdays with times.
-- Earlier releases read other tags as open at times when they are not.

with syntax as (
    select
        '(Mo|Tu|We|Th|Fr|Sa|Su|PH)([-,](Mo|Tu|We|Th|Fr|Sa|Su|PH))*' as days,
        '[0-9]{1,2}:[0-9]{2}-[0-9]{2}:[0-9]{2}' as span
)

update core.places as p
set open_minutes = null
from syntax as s
where p.open_minutes is not null and p.opening_hours not in ('24/7', 'off', 'closed')
    and (p.opening_hours !~ s.span or p.opening_hours !~ format('^(((%1$s )?%2$s|%1$s (off|closed))([;,] ?|$))+$', s.days, s.span));
