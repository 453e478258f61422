create or replace function core.preview_undo(p_token text) returns json
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select json_build_object(
    'event', n.event, 'happened_at', n.happened_at, 'expires_at', n.sent_at + interval '7 days', 'phone', u.phone, 'email', u.email
)
from core.undo_link(p_token) as n
cross join lateral core.account_after_undo(n) as u
$$;

comment on function core.preview_undo(text) is
'Returns what an undo link is about, and the addresses that the account would have afterwards. It changes nothing.';
grant execute on function core.preview_undo(text) to saferoute_auth;
