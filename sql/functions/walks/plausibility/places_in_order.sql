create or replace function core.places_in_order(p_places geometry[], p_times timestamptz[]) returns geometry[]
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    -- Return early unless several positions were recorded in the same second. They can be recognised by their
    -- timestamps, because core.store_points moves the additional ones up to 8,192 microseconds past the full second, in
    -- no particular order.
    if not exists (
        select from unnest(p_times) as t (at)
        where t.at > date_trunc('second', t.at) and t.at <= date_trunc('second', t.at) + interval '8192 microseconds'
    ) then
        return p_places;
    end if;
    return (
        select array_agg(o.place order by o.moment, o.metres, o.nth)
        from (
            select
                s.*,
                coalesce(
                    st_distancesphere(s.place, first_value(s.place) over before),
                    -st_distancesphere(s.place, first_value(s.place) over after)
                ) as metres
            from (
                select
                    p.place, p.nth,
                    case
                        when p.at <= date_trunc('second', p.at) + interval '8192 microseconds' then date_trunc('second', p.at)
                        else p.at
                    end as moment
                from unnest(p_places, p_times) with ordinality as p (place, at, nth)
            ) as s
            window
                before as (order by s.moment groups between 1 preceding and 1 preceding),
                after as (order by s.moment groups between 1 following and 1 following)
        ) as o
    );
end
$$;

comment on function core.places_in_order(geometry[], timestamptz[]) is
'Takes a walk''s positions (EPSG:4326) in time order, and returns them in walking order. Many phones report only whole seconds, so several positions can have the same time. Those are sorted by their distance from the preceding position.';
grant execute on function core.places_in_order(geometry[], timestamptz[]) to saferoute_api, saferoute_live, saferoute_tasks;
