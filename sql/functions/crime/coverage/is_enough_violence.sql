create or replace function core.is_enough_violence(p_loaded bigint, p_rejected bigint) returns boolean
language sql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select 4 * p_loaded > p_rejected
$$;

comment on function core.is_enough_violence(bigint, bigint) is
'Returns whether more than a fifth of the violent crimes that a source published were loaded rather than rejected. Only then do we claim that the risk includes violence.';
