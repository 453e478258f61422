create or replace function core.keys_of_imported_ids()
returns table (source text, id text, source_id text, occurred_at timestamptz, cell text, published_at timestamptz)
language plpgsql stable security invoker
set search_path = core, public, pg_temp
set plan_cache_mode = 'force_custom_plan'
-- Force hash joins, because the statistics lack the imported rows. JIT would compile every plan that still has a loop.
set enable_nestloop = 'off'
set enable_mergejoin = 'off'
set jit = 'off'
set work_mem = '64MB'
as $$
declare
    v_few constant text[] := (core.few_candidate_keys()).ids;
    v_ids constant text[] := array(select core.publishers_id(unnest(v_few)));
begin
    return query
    select k.source, core.publishers_id(k.source_id), k.source_id, k.occurred_at, k.cell, k.published_at
    from core.crime_key as k
    where (v_few is null or core.publishers_id(k.source_id) = any(v_ids)) and exists (
        select from core.crime_candidates as c
        where c.source = k.source and core.publishers_id(c.source_id) = core.publishers_id(k.source_id)
    );
end
$$;

comment on function core.keys_of_imported_ids() is
'Returns the stored crimes, of any month, that have the publisher''s id of a row in core.crime_candidates.';
