create or replace function core.expire_compared_numbers(p_rows core.alert_settings[], p_cutoff timestamptz)
returns integer
language sql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
update core.alert_settings as s set compared_digests = '{}'
where s.user_id = any(array(select r.user_id from unnest(p_rows) as r));
select cardinality(p_rows);
$$;

comment on function core.expire_compared_numbers(core.alert_settings[], timestamptz) is
'Erases the digests of the numbers that these locked walkers have written, for ops.expire, and returns the number of '
'rows. The digest of a short number is easy to reverse, and the number may be part of a position.';
