create or replace function core.open_doors() returns table (level text, says text)
language sql stable security invoker
set search_path = core, public, pg_temp
as $$
with functions as (
    select
        p.oid, p.proname, p.prosecdef, n.nspname,
        format('%I.%I(%s)', n.nspname, p.proname, oidvectortypes(p.proargtypes)) as signature,
        p.proname ~ '^(st_estimated_?extent|_postgis_(stats|selectivity|join_selectivity|index_extent))$' as reads_stats
    from pg_catalog.pg_proc as p inner join pg_catalog.pg_namespace as n on n.oid = p.pronamespace
    where p.prorettype not in ('trigger'::regtype, 'event_trigger'::regtype)
)

select 'warning', l.says from core.postgis_leaks() as l (says)
union all
select 'warning', format(
    'anybody can call %1$s without a token. Run `revoke execute on routine %1$s from public`, and grant it to '
    'authenticated, or to web_anon if it is meant for anybody', f.signature
)
from functions as f
where f.nspname = 'api' and has_function_privilege('public', f.oid, 'execute')
union all
select 'warning', format(
    'analysts can run %1$s with the rights of its owner. Run `revoke execute on routine %1$s from public`', f.signature
)
from functions as f
where f.prosecdef and not f.reads_stats and has_function_privilege('public', f.oid, 'execute')
    and has_schema_privilege('analyst', f.nspname, 'usage')
union all
select 'warning', format(
    'event triggers are missing or disabled, so %s. Have a superuser run the script of `saferoute install --sql`. '
    'On a managed server, that works only if the provider lets your admin create event triggers',
    string_agg(g.consequence, ', and ')
)
from (values
    ('saferoute_require_grant', 'a superuser''s new function in schema api can be called without a token'),
    ('saferoute_guard_publications', 'a publication with a row filter can make an SOS fail'),
    ('saferoute_guard_retention', 'running the retention of pg_partman by hand can delay an SOS')
) as g (name, consequence)
where not exists (select from pg_catalog.pg_event_trigger as t where t.evtname = g.name and t.evtenabled in ('O', 'A'))
having count(*) > 0
$$;

comment on function core.open_doors() is
'Returns the rights that are wider than the manual promises, each with the statement that corrects it.';
