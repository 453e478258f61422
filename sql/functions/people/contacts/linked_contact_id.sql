create or replace function core.linked_contact_id() returns uuid
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select l.contact_id from core.contact_links as l where l.digest = (select core.shown_link())
$$;

comment on function core.linked_contact_id() is 'Returns the id of the contact whose link the caller presented, or null if there is none.';
grant execute on function core.linked_contact_id() to saferoute_api;
