create or replace function core.is_large_loss(p_lost bigint, p_stored bigint) returns boolean
language sql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select p_lost > 0.01 * p_stored and p_lost > 3
$$;

comment on function core.is_large_loss(bigint, bigint) is
'Returns whether an import needs --replace to lower a period''s total of p_stored crimes by p_lost. A cut-off download '
'looks exactly like an edition with withdrawals, so only the usual few are believed: 1 %, or three in a small file.';
