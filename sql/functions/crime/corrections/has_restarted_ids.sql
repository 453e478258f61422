create or replace function core.has_restarted_ids(p_source text) returns boolean
language sql stable strict security invoker
set search_path = core, public, pg_temp
as $$
select
    count(distinct n.line_number) >= 3 and bool_and(core.is_stranger(n)) and not bool_and(n.is_same_kind)
    and min(c.published_at) > (select max(k.published_at) from core.crime_key as k where k.source = p_source)
from core.crime_namesakes as n inner join core.crime_candidates as c on n.line_number = c.line_number
where n.source = p_source
$$;

comment on function core.has_restarted_ids(text) is
'Returns whether the imported rows with stored ids look like the next period''s crimes. That takes three or more, all '
'newer than every stored crime and unlike their namesakes, and one of another kind.';
