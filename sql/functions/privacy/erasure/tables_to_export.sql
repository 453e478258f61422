create or replace function core.tables_to_export(p_user_id uuid) returns table (relation regclass, leaf regclass)
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
with attached as (
    select coalesce(range_agg(tstzrange(p.lower_bound, p.upper_bound)), '{}') as days
    from core.periods('core.journey_points') as p
),

tables as (
    -- A detached day or a copy may outlive the walks that lead to its positions, so it is always read.
    select t.relation, t.leaf, t.lower_bound
    from attached as a cross join lateral core.user_tables('{(,)}'::tstzmultirange - a.days) as t
    union
    select 'core.journey_points' as relation, w.leaf, w.lower_bound from core.walked_leaves(p_user_id) as w
)

select t.relation, t.leaf from tables as t order by t.lower_bound, t.leaf
$$;

comment on function core.tables_to_export(uuid) is
'Returns those of core.user_tables in which a user can have rows. Of the attached leaves, these are the ones that the '
'user''s walks have touched.';
