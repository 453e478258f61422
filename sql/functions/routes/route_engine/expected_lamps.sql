create or replace function routing.expected_lamps(p_at timestamptz default now())
returns table (city_id integer, week_hour integer, lamps_off text[])
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select distinct
    c.city_id, core.week_hour(t.moment, c.time_zone) as week_hour,
    core.lamps_off(array[c.city_id], t.moment, core.walk_duration(w.metres)) as lamps_off
from core.cities as c
cross join generate_series(p_at, p_at + interval '1 hour', interval '30 minutes') as t (moment)
cross join (values (0), (3000)) as w (metres)
where exists (select 1 from core.lamp_schedules as s where s.city_id = c.city_id)
$$;

alter function routing.expected_lamps(timestamptz) owner to saferoute_api;
comment on function routing.expected_lamps(timestamptz) is
'Returns the core.lamps_off of the searches in routing.expected_costs, for cities whose lamps have hours. That '
'function has no such column, because route engines of earlier releases depend on its layout.';
grant execute on function routing.expected_lamps(timestamptz) to authenticator;
