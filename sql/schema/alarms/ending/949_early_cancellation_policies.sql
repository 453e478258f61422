alter table core.early_cancellations enable row level security;
drop policy if exists own_rows on core.early_cancellations;
create policy own_rows on core.early_cancellations to saferoute_api
using (user_id = (select core.current_user_id()));
