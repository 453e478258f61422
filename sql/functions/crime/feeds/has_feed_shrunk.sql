create or replace function core.has_feed_shrunk(p_before bigint, p_now bigint) returns boolean
language sql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select coalesce(p_now < 0.6 * p_before, false)
$$;

comment on function core.has_feed_shrunk(bigint, bigint) is
'Returns whether a download is so much smaller than the last good one that it must not be imported. A feed of three calendar years may lose a third on New Year''s Day, so the limit is 60 %.';
