create or replace function core.discard_rejects(p_reject_ids bigint[]) returns bigint
language sql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
with discarded as (
    update core.crime_rejects as r set settled_at = now()
    where r.reject_id = any(p_reject_ids) and r.settled_at is null
    returning r.reject_id
)

select count(*) from discarded
$$;

comment on function core.discard_rejects(bigint[]) is
'Takes rejected crime rows out of the quarantine without loading them, and returns how many. The rows stay in core.crime_rejects, marked as settled, so that a later file with the same rows does not add them to the quarantine again.';
