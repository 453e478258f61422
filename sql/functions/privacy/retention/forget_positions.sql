create or replace function core.forget_positions(p_period core.known_periods) returns void
language sql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
update core.partition_archives as a
set dropped_at = coalesce(a.dropped_at, now()), restored_at = null, keep_until = null
where a.parent = p_period.parent and a.lower_bound = p_period.lower_bound and a.restored_as is null;
delete from core.known_periods as k where k.period = p_period.period;
$$;

comment on function core.forget_positions(core.known_periods) is
'Records that a day of positions has been retired without a new archive.';
