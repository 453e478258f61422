create or replace function core.notice_due_at(p_user_id uuid, p_address text, p_event text) returns timestamptz
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select greatest(now(), max(n.sent_at) + interval '1 hour')
from core.access_notices as n
where n.user_id = p_user_id and n.address = p_address and n.event = p_event and n.undone_at is null
$$;

comment on function core.notice_due_at(uuid, text, text) is
'Returns when a new notice is due: at once, or an hour after the last one of its kind to the same address. Twenty sign-ins in a row therefore cause two messages.';
