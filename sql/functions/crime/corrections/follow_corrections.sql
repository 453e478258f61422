create or replace function core.follow_corrections(p_load core.crime_loads, p_intent text) returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
-- Force hash joins, because the statistics lack the imported rows. JIT would compile every plan that still has a loop.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set jit = 'off'
set work_mem = '64MB'
as $$
begin
    perform core.find_namesakes(p_load);
    if not exists (select from core.crime_namesakes) then
        return;
    end if;
    perform core.pair_namesakes(p_adds_strangers => p_intent is not distinct from 'add');

    -- A correction within a month takes the number of its crime. Any other row must not have a stored crime's number.
    with stored as materialized (
        select k.source, k.source_id from core.keys_of_imported_ids() as k
    ),

    numbers as (
        select
            u.source, rtrim(u.source_id, '0123456789') as stem,
            max(substring(u.source_id from '#(\d+)$')::bigint) as highest
        from (
            select k.source, k.source_id from stored as k
            union all
            select c.source, c.source_id from core.crime_candidates as c
        ) as u
        where core.publishers_id(u.source_id) in (select core.publishers_id(n.stored_id) from core.crime_namesakes as n)
        group by 1, 2
    ),

    renumbered as materialized (
        select c.line_number, coalesce(n.stored_id, m.stem || m.highest + row_number() over (
            partition by m.source, m.stem, n.stored_id order by c.source_id
        )) as source_id
        from core.crime_candidates as c
        inner join numbers as m on c.source = m.source and rtrim(c.source_id, '0123456789') = m.stem
        left join core.crime_namesakes as n on c.line_number = n.line_number and n.verdict = 'same' and n.is_same_month
        left join stored as k on c.source = k.source and c.source_id = k.source_id
        where c.action in ('loaded', 'replaced') and coalesce(n.stored_id, k.source_id) is not null
    )

    update core.crime_candidates as c set source_id = r.source_id, action = 'loaded', stood_at = null, stood_in = null
    from renumbered as r
    where r.line_number = c.line_number and r.source_id <> c.source_id;
    if found then
        perform core.match_crimes();
    end if;
    perform core.supersede_namesakes();
end
$$;

comment on function core.follow_corrections(core.crime_loads, text) is
'Revises the result of core.match_crimes, which compares only equal source_ids. Afterwards a corrected row replaces '
'its crime in any month, and a row with a reused id replaces nothing. Call core.note_namesakes later.';
