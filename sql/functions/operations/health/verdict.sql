create or replace function ops.verdict(p_only_urgent boolean default false)
returns table (
    concern text, subject text, title text, state text, says text, remedy text, manual text, is_urgent boolean
)
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
set jit = off
as $$
begin
    perform core.require_operator();
    return query
    with found as (
        select c.* from core.alert_concerns() as c
        union all
        select c.* from core.program_concerns() as c
        union all
        select c.* from core.worker_concerns() as c
        union all
        select c.* from core.self_test_concerns() as c
        union all
        select c.* from core.service_concerns() as c
        union all
        select c.* from core.message_concerns() as c where not p_only_urgent
        union all
        select c.* from core.replica_concerns() as c where not p_only_urgent
        union all
        select c.* from core.backup_concerns() as c where not p_only_urgent
        union all
        select c.* from core.partition_concerns() as c where not p_only_urgent
        union all
        select c.* from core.vacuum_concerns() as c where not p_only_urgent
        union all
        select c.* from core.spending_concerns() as c where not p_only_urgent
        union all
        select c.* from core.city_concerns() as c where not p_only_urgent
        union all
        select 'clock', 'yellow', s.sentence, null from ops.clock_step() as s (sentence) where s.sentence is not null
    ),

    judged as (
        select
            k.concern, k.subject, k.title, k.manual, k.is_urgent, k.place, f.remedy,
            coalesce(f.state, case when k.all_is_well is null then 'unknown' else 'green' end) as state,
            coalesce(f.says, k.all_is_well, 'No host has reported a reading.') as says
        from core.concern_kinds as k
        left join found as f on k.concern = f.concern
    )

    select j.concern, j.subject, j.title, j.state, j.says, j.remedy, j.manual, j.is_urgent
    from judged as j
    where j.is_urgent or not p_only_urgent
    order by core.severity(j.state) desc, j.place, j.says;
end
$$;

comment on function ops.verdict(boolean) is
'Judges the health of the platform, worst first. Call it on the primary. The state is red (people are in danger, or '
'will be within days), yellow (needs attention), unknown or green. If a remedy is null, see the text and the manual.';
grant execute on function ops.verdict(boolean) to operator, saferoute_api, saferoute_tasks;
