create or replace function tasks.offer_messenger(p_channel text, p_connect_url text) returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
update core.channels as k set connect_url = p_connect_url where k.channel = p_channel and k.connect_url is distinct from p_connect_url
$$;

comment on function tasks.offer_messenger(text, text) is
'Stores the URL at which contacts connect a messenger. Null withdraws the offer.';
alter function tasks.offer_messenger(text, text) owner to saferoute_tasks;
grant execute on function tasks.offer_messenger(text, text) to worker;
