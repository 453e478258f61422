create or replace function core.walked_leaves(p_user_id uuid)
returns table (leaf regclass, lower_bound timestamptz, journeys uuid[])
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
with walks as materialized (
    select j.journey_id, tstzrange(j.points_from, j.points_until) as days, j.cells
    from core.journeys as j
    where j.user_id = p_user_id and j.points_from is not null
)

select t.leaf, t.lower_bound, array_agg(w.journey_id) as journeys
from core.user_tables((select coalesce(range_agg(a.days), '{}') from walks as a)) as t
inner join walks as w on w.days && tstzrange(t.lower_bound, t.upper_bound)
where t.relation = 'core.journey_points'::regclass and (t.lower_cell is null or exists (
    select from unnest(w.cells) as u (cell)
    where u.cell collate "C" >= t.lower_cell collate "C" and u.cell collate "C" < t.upper_cell collate "C"
))
group by t.leaf, t.lower_bound
$$;

comment on function core.walked_leaves(uuid) is
'Returns the tables of positions that overlap the days and geohash cells of a user''s walks, each with those walks.';
