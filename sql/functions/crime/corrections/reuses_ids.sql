create or replace function core.reuses_ids(p_source text) returns boolean
language plpgsql stable strict security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_found record;
begin
    select
        count(*) as changed,
        count(*) filter (where r.is_stranger) as strangers,
        count(*) filter (where r.is_stranger and not r.is_same_kind) as of_other_kind,
        min(r.published_at) filter (where r.is_stranger) as since,
        max(r.published_at) filter (where r.is_stranger) as until
    into v_found
    from (
        select
            bool_and(core.is_stranger(n)) as is_stranger, bool_or(n.is_same_kind) as is_same_kind,
            max(n.published_at) as published_at
        from core.crime_namesakes as n
        where n.source = p_source and n.action in ('loaded', 'replaced')
        group by n.line_number
    ) as r;

    if core.has_reused_ids(p_source) or core.has_restarted_ids(p_source) then
        return true;
    elsif v_found.strangers < 2 or 2 * v_found.strangers <= v_found.changed then
        return false;
    end if;
    -- Corrections are scattered, while a counter that has restarted meets one stored crime after the other.
    return v_found.of_other_kind >= greatest(20, v_found.changed / 2) or not exists (
        select from core.crime_key as k
        where k.source = p_source and k.published_at between v_found.since and v_found.until
        order by k.published_at offset 4 * v_found.strangers / 3
    );
end
$$;

comment on function core.reuses_ids(text) is
'Returns whether a source gives old ids to new crimes, as its stored crimes or core.crime_namesakes show.';
