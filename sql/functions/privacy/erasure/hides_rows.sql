create or replace function core.hides_rows(p_table regclass) returns boolean
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select c.relrowsecurity and (c.relforcerowsecurity or not pg_has_role('saferoute_owner', c.relowner, 'usage'))
from pg_catalog.pg_class as c where c.oid = p_table
$$;

comment on function core.hides_rows(regclass) is
'Returns whether a table''s row-level security applies to saferoute_owner, which could then miss rows in an erasure.';
