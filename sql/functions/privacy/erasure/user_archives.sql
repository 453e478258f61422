create or replace function core.user_archives(p_user_id uuid) returns setof core.partition_archives
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select a.*
from core.partition_archives as a
inner join core.user_data as d on a.parent = d.relation
where a.superseded_by is null and (
    exists (
        select from core.journeys as j
        where j.user_id = p_user_id and j.points_from < a.upper_bound and j.points_until > a.lower_bound
    )
    -- Also use the time ranges that were recorded when the user deleted their account or a walk. Those journeys are
    -- gone, but the archives have not been rewritten yet.
    or exists (
        select from core.deleted_accounts as x
        where x.person_id = p_user_id and x.walked && tstzrange(a.lower_bound, a.upper_bound)
    )
    or exists (
        select from core.removed_journeys as r
        where r.user_id = p_user_id and r.erased_at is null and r.walked && tstzrange(a.lower_bound, a.upper_bound)
    )
    -- Also include an archive that an earlier erasure could not access. It cannot be found through the user's journeys,
    -- because that erasure has already deleted them.
    or exists (
        select from core.erasures as e
        where e.user_digest = core.user_digest(p_user_id) and e.archives -> a.file_name ->> 'result' = 'out of reach'
    )
)
order by a.lower_bound, a.archive_id
$$;

comment on function core.user_archives(uuid) is
'Returns the archives that may contain a user''s rows. These are the archives of days on which one of their journeys has points, and those that an earlier erasure could not read.';
