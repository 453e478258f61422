create or replace function core.density_scales(
    p_city_id integer, out all_weight float8, out street_weight float8, out all_scale float8, out street_scale float8
)
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select
    s.all_weight,
    coalesce(s.street_weight, 0),
    case when s.street_weight > 0 then 0.5 else 1 end / nullif(s.all_weight, 0),
    coalesce(0.5 / nullif(s.street_weight, 0), 0)
from (
    select sum(h.weight) as all_weight, sum(h.weight) filter (where h.is_street_violence) as street_weight
    from core.hour_weights as h
    where h.city_id = p_city_id
) as s
$$;

comment on function core.density_scales(integer) is
'Returns the weights of all crime and of street violence in a city, and the factors that blend their densities. Each contributes half of the city''s total. If the city has no street violence, only the density of all crime counts.';
