create or replace function core.bound_of_day(p_hours text, p_is_end boolean) returns interval
language sql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select
    case
        when not p_is_end then coalesce(min(s.begins), '0')
        else coalesce(max(s.ends + case when s.ends <= s.begins then interval '1 day' else '0' end), '1 day')
    end
from (
    select
        m.clocks[1]::interval as begins,
        m.clocks[2]::interval as ends
    from regexp_matches(p_hours, '(\d\d:\d\d) ?- ?(\d\d:\d\d)', 'g') as m (clocks)
) as s
$$;

comment on function core.bound_of_day(text, boolean) is
'Returns how long after midnight a closure with these daily hours begins on its first day, or ends on its last. Works '
'from 22:00 to 05:00 end on the next morning. Without hours, the day is whole.';
