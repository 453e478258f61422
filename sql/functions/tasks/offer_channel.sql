create or replace function tasks.offer_channel(p_channel text, p_prefixes text[]) returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select core.offer_channel(p_channel, p_prefixes)
$$;

comment on function tasks.offer_channel(text, text[]) is
'Records for which addresses of a channel a worker has a provider. The record counts for two minutes.';
alter function tasks.offer_channel(text, text[]) owner to saferoute_tasks;
grant execute on function tasks.offer_channel(text, text[]) to worker;
