create or replace function ops.forget_responses(p_user_id uuid, p_subject_id uuid) returns void
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
-- The body is searched too, because a response can name a walk that its request did not.
-- A retry of a call for help is never refused. Those calls recognise a repeat by the alert's id.
delete from core.idempotency_keys as k
using core.endpoints as e
where k.caller_id = p_user_id and (k.subject_id = p_subject_id or strpos(k.body, p_subject_id::text) > 0)
    and e.endpoint = k.endpoint and e.class = 'sos';
update core.idempotency_keys as k set
    -- Without a key of the caller's own, only the digest identifies the retry.
    digest = case when k.idempotency_key like 'supplied %' then k.digest else '' end,
    body = null, status = null, headers = null, subject_id = null
where k.caller_id = p_user_id and (k.subject_id = p_subject_id or strpos(k.body, p_subject_id::text) > 0)
    and k.endpoint not in ('remove_journey', 'remove_place');
$$;

comment on function ops.forget_responses(uuid, uuid) is
'Deletes the stored responses to a user''s calls about a walk or place that they have deleted. Only each key stays until it expires, with an empty digest, so that core.call_once refuses a late retry, which would create the place again.';
grant execute on function ops.forget_responses(uuid, uuid) to saferoute_api;
