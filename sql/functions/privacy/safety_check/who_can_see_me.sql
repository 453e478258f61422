create or replace function core.who_can_see_me(p_user_id uuid) returns json
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select json_build_object(
    'shares', (
        select coalesce(json_agg(core.share_summary(s) order by s.created_at desc, s.share_id), '[]')
        from core.journey_shares as s
        where s.user_id = p_user_id and s.expires_at > now() and core.share_closes_at(s) > now()
    ),
    'sessions', (
        select coalesce(json_agg(s.value), '[]') from json_array_elements(core.request_sessions()) as s
        where not (s.value ->> 'is_current')::boolean
        having core.request_sessions() is not null
    ),
    'alerts', (
        select coalesce(json_agg(json_build_object(
            'alert_id', a.alert_id, 'journey_id', a.journey_id, 'cause', a.cause, 'drill', a.is_drill,
            'contacts', (
                select coalesce(json_agg(json_build_object('contact_id', c.contact_id, 'name', c.name) order by c.priority), '[]')
                from core.contacts as c
                where c.user_id = p_user_id and a.state <> 'countdown' and c.state = 'accepted'
            )
        ) order by a.raised_at desc), '[]')
        from core.shown_open_alerts as a
        where a.user_id = p_user_id and not a.is_silent
    ),
    'removal_needs_code', core.removal_needs_code(p_user_id)
)
$$;
comment on function core.who_can_see_me(uuid) is
'Lists the share links, other sessions and open alerts through which others can see a user''s position, with the contacts who get links to those alerts. An attacker may be holding the phone, so it omits silent alerts, and lists only contacts that my_contacts also shows.';
grant execute on function core.who_can_see_me(uuid) to saferoute_api;
