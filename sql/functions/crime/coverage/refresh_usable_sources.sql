create or replace function core.refresh_usable_sources() returns void
language sql volatile security invoker
set search_path = core, public, pg_temp
as $$
update core.source_violence as v set is_usable = not v.is_usable
where v.is_usable <> (
    select core.has_enough_violence(v.source, r.rejected)
    from (select coalesce(sum(m.value::bigint), 0)::bigint as rejected from jsonb_each_text(v.rejected_by_month) as m) as r
)
$$;

comment on function core.refresh_usable_sources() is
'Recomputes whether each source has enough stored violent crimes to be usable (see core.is_enough_violence), and stores the result in core.source_violence.is_usable.';
