-- Row-level security for idempotency keys. The API server's login role (authenticator) reads and writes the keys before
-- and after a request. It can access only the keys of the current caller, who is identified by the claims that it has
-- just set.
alter table core.idempotency_keys enable row level security;
drop policy if exists own_rows on core.idempotency_keys;
create policy own_rows on core.idempotency_keys to authenticator
using (caller_id = (select core.current_caller_id()));
