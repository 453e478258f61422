create or replace function core.alerts_since(p_user_id uuid, p_seq bigint) returns json
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select json_build_object(
    'alerts', coalesce((
        select json_agg(e.message order by e.sequence)
        from (
            select n.message, n.sequence
            from core.inbox_entries as n
            where n.user_id = p_user_id and n.sequence > coalesce(p_seq, 0)
            order by n.sequence
            limit 500
        ) as e
    ), '[]'),
    'last_seq', coalesce((select i.last_sequence from core.inboxes as i where i.user_id = p_user_id), 0)
)
$$;

comment on function core.alerts_since(uuid, bigint) is
'Returns up to 500 inbox entries of a user after sequence number p_seq, oldest first. Also returns the inbox''s latest sequence number.';
grant execute on function core.alerts_since(uuid, bigint) to saferoute_api;
