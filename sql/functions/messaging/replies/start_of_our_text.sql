create or replace function core.start_of_our_text(p_text text) returns integer
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select min(least(
    nullif(strpos(p_text, left(t.body, 11)), 0),
    -- Our name may be short, missing or outdated. The words after hers then show the text, and ours is just before.
    case when length(t.sentence) >= 12 and s.found_at is not null then
        coalesce(s.line_at - 1 + nullif(strpos(s.line, nullif(t.head, '')), 0), s.found_at)
    end
))
from (
    select
        m.body,
        split_part(m.body, '{', 1) as head,
        split_part(split_part(split_part(m.body, '}', 2), '{', 1), e'\n', 1) as sentence
    from core.our_sms_texts() as m
) as t
cross join lateral (
    select f.found_at, f.found_at - length(l.line) as line_at, l.line
    from nullif(strpos(p_text, t.sentence), 0) as f (found_at)
    cross join split_part(left(p_text, f.found_at - 1), e'\n', -1) as l (line)
) as s
$$;

comment on function core.start_of_our_text(text) is
'Returns where the first of our SMS begins in a text that is known to have one, or null.';
grant execute on function core.start_of_our_text(text) to saferoute_tasks;
