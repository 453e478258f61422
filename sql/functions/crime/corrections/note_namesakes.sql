create or replace function core.note_namesakes(p_load core.crime_loads) returns void
language sql volatile security invoker
set search_path = core, public, pg_temp
-- Force hash joins, because the statistics lack the imported rows. JIT would compile every plan that still has a loop.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set jit = 'off'
set work_mem = '64MB'
as $$
with judged as (
    delete from core.crime_namesakes as n
    returning n.line_number, n.action, n.source, n.stored_id, n.verdict, n.gap, core.is_stranger(n) as is_stranger
),

findings as (
    select j.line_number, j.stored_id, case
        when j.verdict = 'same' and j.is_stranger
            then 'Rows that differ widely from the stored crime with their id: %s, such as %L. We cannot tell '
                || 'whether the id was reused. They were taken as corrections, because this source rarely repeats an id'
        when r.reason = 'superseded'
            then 'Rows that move or withdraw a stored crime: %s, such as %L. The earlier versions were removed'
        when j.verdict = 'same' or r.source is not null or j.action = 'rejected' then null
        when j.gap = interval '0' or (
            j.action <> 'unchanged' and not bool_or(j.verdict = 'same') over (partition by j.line_number)
        )
            then 'Rows with the id of a different stored crime: %s, such as %L. We cannot tell whether they correct '
                || 'it. Both were kept, because this source may reuse its ids'
    end as sentence
    from judged as j
    left join core.crime_candidates as r on r.action = 'removed' and j.source = r.source and j.stored_id = r.source_id
)

update core.crime_files as f set notes = f.notes || array(
    select format(i.sentence, count(distinct i.line_number), min(core.publishers_id(i.stored_id)))
    from findings as i where i.sentence is not null group by i.sentence order by i.sentence
)
where f.city_id = p_load.city_id and f.file_digest = p_load.file_digest
$$;

comment on function core.note_namesakes(core.crime_loads) is
'Adds notes on moved crimes and doubtful ids to the import summary, and empties core.crime_namesakes.';
