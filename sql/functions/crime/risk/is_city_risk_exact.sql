create or replace function core.is_city_risk_exact(p_city_id integer) returns boolean
language sql stable security invoker
set search_path = core, public, pg_temp
as $$
select
    (select coalesce(sum(h.weight), 0) from core.hour_weights as h where h.city_id = p_city_id)
    >= 1e-4 * (select r.added_weight from core.city_risk as r where r.city_id = p_city_id)
    and not exists (
        select from core.part_weights as p where p.city_id = p_city_id and p.weight < 1e-4 * p.added_weight
    )
$$;

comment on function core.is_city_risk_exact(integer) is
'Returns whether a city''s risk sums are still accurate after crimes were subtracted from them. Each subtraction leaves a rounding error of up to 10^-16 of the subtracted amount, which matters if little weight remains. The sums count as accurate if at least 10^-4 of all the weight ever added remains. The sums of squared weights are then accurate to 10^-8.';
