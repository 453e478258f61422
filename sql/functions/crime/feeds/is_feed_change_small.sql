create or replace function core.is_feed_change_small(p_old_size bigint, p_withdrawn bigint, p_added bigint) returns boolean
language sql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select p_withdrawn <= p_added and p_added <= 0.05 * p_old_size
$$;

comment on function core.is_feed_change_small(bigint, bigint, bigint) is
'Returns whether the changed rows of a feed may be imported alone. A feed that shrinks, or of whose rows over 5 % are new or corrected, must pass the checks of a whole import.';
