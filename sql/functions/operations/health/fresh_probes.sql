create or replace function core.fresh_probes(p_host text) returns text[]
language sql stable parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
select coalesce(array_agg(r.probe), '{}')
from core.readings as r
where r.host = p_host and now() between r.read_at and r.read_at + r.every
    and not r.findings @> '[{"level": "problem"}]'
$$;

comment on function core.fresh_probes(text) is
'Returns the probes with an interval of their own that a host need not repeat yet. A problem is always read again.';
