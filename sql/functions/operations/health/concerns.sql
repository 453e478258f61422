create or replace function ops.concerns() returns table (concern text, title text, state text, says text[], manual text)
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
select
    v.concern, v.title, (array_agg(v.state order by v.ordinality))[1],
    coalesce(
        array_agg(concat_ws(' ', v.says, v.remedy) order by v.ordinality)
        filter (where v.state <> 'green' or v.concern in ('backups', 'disks')),
        '{}'
    ),
    v.manual
from ops.verdict() with ordinality as v
group by v.concern, v.title, v.manual
order by min(v.ordinality)
$$;

comment on function ops.concerns() is
'Groups ops.verdict into one row for each concern, worst first. "says" has its problems with their remedies, '
'and the figures of disks and backups.';
grant execute on function ops.concerns() to operator, saferoute_api, saferoute_tasks;
