create or replace function core.what_outlives_a_restore(p_since timestamptz) returns jsonb
language plpgsql stable strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    -- The keys beside "batches" are those that version 1.0 reads when an operator goes back to it.
    return (
        with batches as (select b from core.changes_since(p_since) as b),
        states as (
            select b ->> 'table' as name, jsonb_agg(r) as rows from batches, jsonb_array_elements(b -> 'rows') as r where b ->> 'part' <> 'decisions' group by 1
        ),
        decided as (
            select b ->> 'table' as name, r ->> 'action' as action, core.decided_change(r, null) -> 'row' as r
            from batches, jsonb_array_elements(b -> 'rows') as r where b ->> 'part' = 'decisions'
        )
        select jsonb_build_object(
            'batches', (select jsonb_agg(b) from batches),
            'alarms', jsonb_build_object('tables', (select jsonb_object_agg(s.name, s.rows) from states as s)),
            'erasures', coalesce((select s.rows from states as s where s.name = 'erasures'), '[]'),
            'removed_journeys', coalesce(jsonb_agg(d.r) filter (where d.name = 'removed_journeys'), '[]'),
            'consents', coalesce(jsonb_agg(d.r) filter (where (d.name, d.action) = ('contact_consents', 'add')), '[]'),
            'removed_contacts', coalesce(jsonb_agg(d.r -> 'contact_id') filter (where (d.name, d.action) = ('contacts', 'remove')), '[]'),
            'refusals', coalesce(jsonb_agg(
                d.r || jsonb_build_object('state', d.r -> 'event', 'answered_at', d.r -> 'recorded_at')
            ) filter (where d.name = 'contact_consents' and d.r ->> 'event' in ('declined', 'withdrawn')), '[]')
        )
        from decided as d
    );
end
$$;

comment on function core.what_outlives_a_restore(timestamptz) is
'Returns core.changes_since as one value of at most 256 MB, without which version 1.0 cannot restore a newer database to roll it back.';
