create or replace function core.withdraw_feed_rows(p_load core.crime_loads, p_withdrawn bigint, p_added bigint)
returns boolean
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
set work_mem = '64MB'
as $$
declare
    v_is_consistent boolean;
begin
    -- A rejected row that an operator has replayed is stored under an id that the row does not show.
    if exists (
        select from core.crime_candidates as c
        inner join core.crime_staging as s on s.line_number = c.line_number
        inner join core.crime_rejects as r on r.content = core.reject_content(p_load.header, s.fields)
        where c.line_number <= p_withdrawn and c.action = 'rejected' and r.replayed_as is not null
    ) then
        return false;
    end if;

    -- A source_id is a stem (id@month#) and a running number, which core.parse_crimes has also given to withdrawn rows.
    with parsed as materialized (
        select
            c.line_number, c.source, c.source_id, c.action, s.stem, s.incident,
            c.action = 'loaded' and row_number() over (
                partition by c.source, s.incident, c.line_number > p_withdrawn order by length(c.source_id), c.source_id
            ) > 1 as is_repeat,
            s.stem || count(*) filter (where c.line_number > p_withdrawn) over (
                partition by c.source, s.stem order by length(c.source_id), c.source_id
            ) as new_id
        from core.crime_candidates as c
        cross join lateral (
            select rtrim(c.source_id, '0123456789'), core.incident_of(c)
        ) as s (stem, incident)
        where c.action = 'loaded' or c.reason in ('pile', 'no crime')
    ),
    stems as materialized (
        select
            p.source, p.stem, count(*) as rows,
            count(distinct p.incident) filter (where p.action = 'loaded' and p.line_number - p_withdrawn not between 1 and p_added) as old_rows,
            array_agg(p.new_id) filter (where p.action = 'loaded' and p.line_number > p_withdrawn and not p.is_repeat) as new_ids
        from parsed as p
        group by p.source, p.stem
    ),
    stored as materialized (
        select s.old_rows, s.new_ids, array(
            select k from core.crime_key as k
            where k.source = s.source and k.source_id = any(array(select s.stem || generate_series(1, s.rows + 1)))
        ) as keys
        from stems as s
    ),
    renumbered as (
        update core.crime_candidates as c set
            source_id = p.new_id,
            action = case when p.is_repeat then 'rejected' else c.action end,
            reason = case when p.is_repeat then 'repeat' else c.reason end
        from parsed as p
        where p.line_number = c.line_number and (p.new_id <> p.source_id or p.is_repeat)
    ),
    missing as (
        insert into core.crime_candidates (source, source_id, published_at, action, stood_at, stood_in)
        select k.source, k.source_id, k.published_at, 'removed', k.occurred_at, k.cell
        from stored as s cross join unnest(s.keys) as k
        where k.source_id <> all(coalesce(s.new_ids, '{}'))
    )
    select not exists (select from stored as s where cardinality(s.keys) <> s.old_rows) into v_is_consistent;
    delete from core.crime_candidates as c where c.line_number <= p_withdrawn;
    return v_is_consistent;
end
$$;

comment on function core.withdraw_feed_rows(core.crime_loads, bigint, bigint) is
'Takes the withdrawn rows of core.compare_feed_changes out of core.crime_candidates, marks repeats as core.mark_repeated_crimes does, and marks the stored crimes that no row replaces as removed. Returns false if the stored crimes are not those of the feed''s earlier rows, for example because rows in other months share their id.';
