-- migration: data
-- An alert that a contact has just closed can still be reopened, unless its walker has seen a later one.
update core.alerts as a
set provisional_until = greatest(a.ended_at + interval '1 hour', a.notice_at + interval '30 minutes')
where
    -- Words can extend the hour, but each writer has a limit.
    coalesce(a.ended_at, 'infinity') between now() - interval '7 days' and clock_timestamp()
    and a.ended_by_role = 'contact' and not a.is_drill
    and greatest(a.ended_at + interval '1 hour', a.notice_at + interval '30 minutes') > now()
    and not exists (
        select from core.shown_alerts as l
        where l.user_id = a.user_id and not l.is_drill and l.raised_at > a.ended_at
    );
