create or replace function core.pair_namesakes(p_adds_strangers boolean default false) returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
-- Force hash joins, because the statistics lack the imported rows. JIT would compile every plan that still has a loop.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set jit = 'off'
set work_mem = '64MB'
as $$
begin
    analyze core.crime_namesakes;
    with sources as materialized (
        select g.source, case when core.reuses_ids(g.source) then coalesce(
            percentile_disc(0.5) within group (order by g.gap), interval '1 year'
        ) end as reuse_after
        from (
            select n.source, min(n.gap) filter (where core.is_stranger(n)) as gap
            from core.crime_namesakes as n group by n.source, n.line_number
        ) as g
        group by g.source
    )

    update core.crime_namesakes as n set verdict = 'possible'
    from sources as s
    where s.source = n.source and core.may_be_correction(n, s.reuse_after)
        and not (p_adds_strangers and core.is_stranger(n));

    -- The offences of one case share an id. Each round pairs the rows and crimes that are each other's best choice.
    loop
        with ranked as (
            select n.line_number, n.source, n.stored_id, row_number() over (
                order by
                    n.action = 'rejected' asc,
                    (n.gap = interval '0')::integer + n.is_same_place::integer + n.is_same_kind::integer desc,
                    n.gap asc, n.is_same_number desc, n.line_number asc, n.stored_id asc
            ) as nth
            from core.crime_namesakes as n
            where n.verdict = 'possible' and n.action <> 'unchanged' and not exists (
                select from core.crime_namesakes as o where o.verdict = 'same' and o.line_number = n.line_number
            ) and not exists (
                select from core.crime_namesakes as o
                where o.verdict = 'same' and o.source = n.source and o.stored_id = n.stored_id
            )
        ),

        choices as (
            select
                r.*, min(r.nth) over (partition by r.line_number) as of_row,
                min(r.nth) over (partition by r.source, r.stored_id) as of_crime
            from ranked as r
        )

        update core.crime_namesakes as n set verdict = 'same'
        from choices as c
        where c.nth = c.of_row and c.nth = c.of_crime and c.line_number = n.line_number and c.stored_id = n.stored_id;
        exit when not found;
    end loop;

    delete from core.crime_namesakes as n
    using core.crime_namesakes as o
    where n.verdict <> 'same' and o.verdict = 'same' and o.source = n.source and o.stored_id = n.stored_id;

    -- Earlier releases stored a crime twice if its date was corrected into another month.
    update core.crime_namesakes as n set verdict = 'double'
    where n.verdict = 'possible' and n.is_same_place and n.is_same_kind
        and not n.is_same_month and n.gap > interval '0';
end
$$;

comment on function core.pair_namesakes(boolean) is
'Decides which stored crime each imported row corrects, if any, and sets core.crime_namesakes.verdict. With '
'p_adds_strangers, a row that shares little more than its id with a crime is a further crime.';
