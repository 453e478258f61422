create or replace function core.erasure_receipt(p_erasure_id uuid) returns jsonb
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
set timezone = 'UTC'
as $$
select to_jsonb(e) from core.erasures as e where e.erasure_id = p_erasure_id
$$;

comment on function core.erasure_receipt(uuid) is 'Returns an erasure receipt in its exported form: the row of core.erasures as JSON, with times in UTC.';
