create or replace function core.checked_findings(p_findings jsonb, p_figures jsonb, p_words jsonb) returns jsonb
language sql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
with kinds (kind, classes) as (
    values
    ('count', '{robbery,violence,disorder,property,vehicle,other}'::text[]),
    ('pocket_phone', '{robbery,property}'),
    ('stay_alert', '{robbery,violence}'),
    ('find_company', '{robbery,violence}'),
    ('keep_distance', '{violence,disorder}')
),

chosen as (
    -- Keep each kind of advice only once, because its sentence is the same for every offence class.
    select distinct on (k.kind, case k.kind when 'count' then f.f ->> 'about' end)
        f.i, k.kind, f.f ->> 'about' as class
    from jsonb_array_elements(case jsonb_typeof(p_findings) when 'array' then p_findings else '[]' end) with ordinality as f (f, i)
    inner join kinds as k on k.kind = f.f ->> 'kind' and f.f ->> 'about' = any(k.classes)
    where p_figures ? (f.f ->> 'about')
    order by k.kind, case k.kind when 'count' then f.f ->> 'about' end, f.i
),

counts as (
    select c.* from chosen as c where c.kind = 'count' order by c.i limit 2
),

kept as (
    select c.i, c.kind, c.class, core.count_in_words(c.class, p_figures -> c.class, p_words) as words from counts as c
    union all
    (
        select c.i, c.kind, c.class, p_words ->> c.kind
        from chosen as c
        where c.kind <> 'count' and c.class in (select n.class from counts as n)
        order by c.i
        limit 1
    )
)

select coalesce(jsonb_agg(
    jsonb_build_object('kind', k.kind, 'text', k.words, 'rests_on', jsonb_build_array(k.class)) order by k.kind <> 'count', k.i), '[]')
from kept as k
-- Return nothing if robbery or violence was reported but the model mentions neither. A text about stolen cars alone
-- would mislead somebody who walks where people were attacked.
where not p_figures ?| '{robbery,violence}' or exists (select from counts as c where c.class in ('robbery', 'violence'))
$$;

comment on function core.checked_findings(jsonb, jsonb, jsonb) is
'Validates the findings that a model has chosen, [{"kind", "about"}], and turns them into sentences. A finding is either a crime count or a piece of advice, and "about" names its offence class. The function keeps at most two counts, for classes that occur in p_figures, and one piece of advice that fits one of those classes. Every word comes from p_words (core.analysis_words) and every number from p_figures, so the model cannot invent anything. Returns [] if robbery or violence was reported but the model chose neither.';
grant execute on function core.checked_findings(jsonb, jsonb, jsonb) to saferoute_tasks;
