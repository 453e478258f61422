create or replace function core.shown_link() returns bytea
language sql stable parallel safe security invoker
as $$
select decode(nullif(current_setting('request.contact_link', true), ''), 'hex')
$$;

comment on function core.shown_link() is
'Returns the digest of the contact link that the caller presented, as set by core.contact_of_link, or null if there is none. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.shown_link() to saferoute_api;
