create or replace function core.event_digest(
    p_previous bytea, p_number integer, p_event text, p_at timestamptz, p_delivery_id uuid, p_content_digest bytea
) returns bytea
language sql stable parallel safe security invoker
as $$
select sha256(
    p_previous || int4send(p_number) || convert_to(p_event, 'UTF8') || timestamptz_send(p_at)
    || coalesce(uuid_send(p_delivery_id), '') || p_content_digest
)
$$;

comment on function core.event_digest(bytea, integer, text, timestamptz, uuid, bytea) is
'Returns the digest that chains an alert event to all earlier ones. It is the SHA-256 of the previous digest, the number (4 bytes), the event name, the time (microseconds since 2000, 8 bytes), the delivery id (16 bytes or none) and the content digest. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.event_digest(bytea, integer, text, timestamptz, uuid, bytea) to saferoute_api, saferoute_tasks;
