create or replace function core.matches_in(p_text text, p_pattern text)
returns table (nth bigint, gap text, found text, span int4range)
language sql stable parallel safe security invoker
as $$
select p.nth, p.gap, p.found, int4range(p.ends_at - length(p.found), p.ends_at)
from (
    select
        m.nth,
        m.gap,
        coalesce(m.groups[1], '') as found,
        1 + (sum(length(concat(m.gap, m.groups[1]))) over (order by m.nth))::integer as ends_at
    from rows from (regexp_split_to_table(p_text, p_pattern), regexp_matches(p_text, p_pattern, 'g'))
        with ordinality as m (gap, groups, nth)
) as p
$$;

comment on function core.matches_in(text, text) is
'Returns the matches of a pattern without capturing groups, each with its place and the text before it. The last row '
'has the rest of the text and an empty match. A loop over regexp_instr would convert the whole text for each match. '
'The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.matches_in(text, text) to saferoute_api, saferoute_tasks;
