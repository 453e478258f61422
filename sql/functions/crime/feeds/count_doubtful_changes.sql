create or replace function core.count_doubtful_changes(p_summary jsonb) returns bigint
language sql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select case when c.changed > greatest(0.2 * s.read, 20) then c.changed end
from jsonb_to_record(p_summary) as s (read bigint, loaded bigint, replaced bigint, removed bigint, unknown_categories jsonb), lateral (
    -- Rows that only come back under new ids change nothing, unless they have lost their kind of crime.
    select s.replaced + greatest(s.removed - s.loaded, least(s.removed, coalesce(sum(u.value::bigint), 0)))::bigint
    from jsonb_each_text(s.unknown_categories) as u
) as c (changed)
$$;

comment on function core.count_doubtful_changes(jsonb) is
'Returns how many stored crimes an import rewrites or removes, if they are over a fifth of its rows, and otherwise null. An emptied column or another publisher''s ids do that, and corrections do not. p_summary is from core.crime_import_summary.';
