create or replace function core.is_migrating() returns boolean
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select current_setting('application_name') = 'saferoute migrate'
$$;

comment on function core.is_migrating() is
'Returns whether this is the session of `saferoute migrate`, whose changes are nobody''s decision.';
