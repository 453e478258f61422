create or replace function core.open_receipt(p_user_digest text) returns void
language sql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
insert into core.erasures (user_digest, removed)
select p_user_digest, jsonb_object_agg(d.relation::text, 0) from core.user_data as d
inner join pg_catalog.pg_class as c on c.oid = d.relation
on conflict (user_digest) where finished_at is null do nothing
$$;

comment on function core.open_receipt(text) is
'Adds an unfinished receipt (core.erasures) for the user with this digest, unless there is one.';
