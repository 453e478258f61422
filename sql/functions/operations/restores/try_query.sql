create or replace function core.try_query(
    p_query text, p_about jsonb, p_since timestamptz, p_alerts uuid[] default null, p_walks uuid[] default null
) returns setof jsonb
language plpgsql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query execute format(
        'select $4 || jsonb_build_object(''rows'', jsonb_agg(q.item)) from (select x.item, row_number() over () / 1000 as batch from (%s) as x (item)) as q group by q.batch order by q.batch',
        p_query
    ) using p_since, p_alerts, p_walks, p_about;
exception when others then
    return next p_about || jsonb_build_object('problem', 'cannot be read: ' || sqlerrm);
end
$$;

comment on function core.try_query(text, jsonb, timestamptz, uuid[], uuid[]) is
'Runs a query of core.changes_since, and returns p_about with each batch of its "rows", or with a "problem". It catches every error, because the damage that calls for a restore must not prevent it.';
