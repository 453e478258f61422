create or replace function core.follow_replayed_corrections(p_load core.crime_loads) returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
-- Force hash joins, because the statistics lack the imported rows. JIT would compile every plan that still has a loop.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set jit = 'off'
set work_mem = '64MB'
as $$
declare
    v_has_later_file constant boolean := exists (
        select from core.crime_loads as l where l.source = p_load.source and l.load_id > p_load.load_id
    );
begin
    update core.crime_candidates as c set action = 'outdated'
    from core.crime_rejects as r
    where r.reject_id = c.line_number and c.action = 'loaded' and r.standing = 'outdated';

    perform core.find_namesakes(p_load);
    -- A row corrects neither a row of its own file nor another offence of its case.
    delete from core.crime_namesakes as n
    using core.crime_rejects as o
    where o.load_id = p_load.load_id and o.replayed_source = n.source and o.replayed_as = n.stored_id;
    delete from core.crime_namesakes as n
    using core.crime_rejects as r
    where r.reject_id = n.line_number and case
        when n.action <> 'loaded' then true
        when r.standing is null then n.gap = interval '0' and not n.is_same_kind
        else r.standing = 'shared'
    end;
    perform core.pair_namesakes();

    -- If it is not known which version is newer, the publisher's sound row wins over a repaired one.
    with outdated as (
        delete from core.crime_namesakes as n
        using core.crime_rejects as r
        where r.reject_id = n.line_number and r.standing is null and v_has_later_file
        returning n.line_number, n.verdict
    )

    update core.crime_candidates as c set action = 'outdated'
    from outdated as o
    where o.line_number = c.line_number and o.verdict = 'same';

    perform core.supersede_namesakes();
    delete from core.crime_namesakes;
end
$$;

comment on function core.follow_replayed_corrections(core.crime_loads) is
'Marks for removal the stored crimes that replayed rows correct. A replayed row that the publisher has itself '
'corrected since gets the action "outdated".';
