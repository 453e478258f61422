alter table core.phone_clocks enable row level security;
drop policy if exists own_rows on core.phone_clocks;
create policy own_rows on core.phone_clocks to saferoute_api using (user_id = (select core.current_user_id()));
drop policy if exists every_row on core.phone_clocks;
create policy every_row on core.phone_clocks to saferoute_ingest, saferoute_tasks using (true);
