alter table core.removed_journeys enable row level security;
drop policy if exists own_rows on core.removed_journeys;
create policy own_rows on core.removed_journeys to saferoute_api
using (user_id = (select core.current_user_id()));

create or replace trigger _100_refuse_removed
before insert on core.journeys
for each row execute function core.tg_journeys__refuse_removed();

create or replace view ops.deletions as
select
    'account' as kind,
    a.deleted_at,
    exists(
        select from core.alerts as o
        where o.user_id = a.person_id and core.is_unsettled(o.ended_at, o.provisional_until) and not o.is_drill
    ) as waits_for_alert
from core.deleted_accounts as a
where a.erased_at is null
union all
select
    'journey' as kind,
    r.removed_at as deleted_at,
    exists(
        select from core.alerts as o
        where o.journey_id = r.journey_id and core.is_unsettled(o.ended_at, o.provisional_until) and not o.is_drill
    ) as waits_for_alert
from core.removed_journeys as r
where r.erased_at is null;
comment on view ops.deletions is 'Accounts and walks that users have deleted, and whose erasure the daily maintenance has not finished yet.';
comment on column ops.deletions.kind is 'account or journey.';
comment on column ops.deletions.deleted_at is 'When the user deleted the account or walk.';
comment on column ops.deletions.waits_for_alert is 'Whether the erasure is postponed because an open alert still needs the data.';
grant select on ops.deletions to operator;
