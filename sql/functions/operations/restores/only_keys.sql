create or replace function core.only_keys(p_object jsonb, p_keys text[]) returns jsonb
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select coalesce(jsonb_object_agg(f.key, f.value), '{}') from jsonb_each(p_object) as f where f.key = any(p_keys)
$$;

comment on function core.only_keys(jsonb, text[]) is 'Returns these keys of an object. Null gives an empty object.';
