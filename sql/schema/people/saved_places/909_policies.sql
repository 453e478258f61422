alter table core.saved_places enable row level security;
drop policy if exists own_rows on core.saved_places;
create policy own_rows on core.saved_places to saferoute_api
using (user_id = (select core.current_user_id()));
