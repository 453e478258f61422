create or replace function core.forbidden_contacts(p_contacts core.road_contact[]) returns bigint
language sql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select count(*) from unnest(p_contacts) as c where c.crossing = 'forbidden'
$$;

comment on function core.forbidden_contacts(core.road_contact[]) is
'Returns how many of an edge''s contacts with main roads are tagged crossing=no.';
