create or replace function core.digit_runs(p_text text)
returns table (nth bigint, gap text, digits text, span int4range)
language sql stable parallel safe security invoker
as $$
select m.nth, m.gap, translate(m.found, U&'\FE0F\20E3', ''), m.span
from core.matches_in(p_text, '[0-9][0-9\uFE0F\u20E3]*') as m
where m.found <> ''
$$;

comment on function core.digit_runs(text) is
'Returns the runs of digits in a result of core.plain_digits, each with its place and the text before it. A keycap '
'emoji is a digit and two marks, which belong to the run. The function sets no search_path, so that PostgreSQL can '
'inline it.';
grant execute on function core.digit_runs(text) to saferoute_api, saferoute_tasks;
