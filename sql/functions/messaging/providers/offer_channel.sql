create or replace function tasks.offer_channel(p_channel text, p_prefixes text[]) returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
insert into core.channel_offers as o (channel, prefixes) values (p_channel, p_prefixes)
on conflict (channel) do update set prefixes = excluded.prefixes, offered_at = excluded.offered_at
-- Every host calls this function every 30 s, so skip the update if the stored row is recent and the same.
where o.prefixes <> excluded.prefixes or o.offered_at < clock_timestamp() - interval '20 seconds'
$$;

comment on function tasks.offer_channel(text, text[]) is
'Records for which addresses of a channel a worker has a provider. See core.channel_offers. The record counts for two minutes.';
alter function tasks.offer_channel(text, text[]) owner to saferoute_tasks;
grant execute on function tasks.offer_channel(text, text[]) to worker;
