create or replace function tasks.report_facts(p_claim_id uuid) returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select (
    core.walk_facts(r.user_id, (r.parameters ->> 'journey_id')::uuid, r.kind = 'journey_report')::jsonb
    || jsonb_build_object(
        'service', core.service_name(),
        'logo', (select translate(encode(b.logo_192, 'base64'), e'\n', '') from core.branding as b)
    )
)::json
from core.reports as r
where r.claim_id = p_claim_id and r.kind in ('journey_report', 'gpx')
$$;

comment on function tasks.report_facts(uuid) is
'Return core.walk_facts for the walk of a claimed report, with the service''s name and its logo in base64. '
'Return null if the claim is no longer valid.';
alter function tasks.report_facts(uuid) owner to saferoute_tasks;
grant execute on function tasks.report_facts(uuid) to worker;
