create or replace function core.store_features(p_layer core.local_layers, p_features jsonb) returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    v_zone constant text := (select c.time_zone from core.cities as c where c.city_id = p_layer.city_id);
    v_fault text;
begin
    with given as materialized (
        select
            coalesce(f.number_in_file, f.ordinality) as number,
            nullif(trim(f.name), '') as name, sign(f.level) as level,
            st_force2d(case
                when st_srid(f.geom) in (0, 4326) then st_setsrid(f.geom, 4326) else st_transform(f.geom, 4326)
            end) as geom,
            case when p_layer.kind = 'closures' then core.closure_time(f.starts_at, v_zone, false) end as starts_at,
            case when p_layer.kind = 'closures' then core.closure_time(f.ends_at, v_zone, true) end as ends_at,
            case when p_layer.kind = 'help' then nullif(trim(f.opening_hours), '') end as opening_hours,
            f.open_minutes, f.unknown_minutes, f.first_week, f.week_schedules
        from rows from (jsonb_to_recordset(p_features) as (
            geom geometry, name text, level numeric, starts_at text, ends_at text, opening_hours text,
            open_minutes int4multirange[], unknown_minutes int4multirange[], first_week date, week_schedules smallint[],
            number_in_file integer
        )) with ordinality as f
    ),

    judged as materialized (
        select g.*, case
            when coalesce(st_isempty(g.geom), true) then 'has no geom'
            when greatest(-st_xmin(g.geom), st_xmax(g.geom), -st_ymin(g.geom), st_ymax(g.geom)) > 360
                then 'has coordinates that are not degrees, and does not state their system'
            when p_layer.kind = 'lamps' and st_dimension(g.geom) > 0 then 'is not a point, as a lamp must be'
            when g.starts_at >= g.ends_at then 'ends before it starts'
            when greatest(length(g.name), length(g.opening_hours)) > 2000 then 'has a text of over 2,000 characters'
        end as fault
        from given as g
    ),

    stored as (
        insert into core.local_features (
            layer_id, name, geom, level, starts_at, ends_at, opening_hours, open_minutes, unknown_minutes, first_week,
            week_schedules)
        select
            p_layer.layer_id, j.name, s.geom, j.level, j.starts_at, j.ends_at, j.opening_hours,
            coalesce(j.open_minutes, core.weekly_hours(j.opening_hours)), j.unknown_minutes, j.first_week,
            j.week_schedules
        from judged as j
        cross join lateral (
            select st_makevalid(j.geom) where p_layer.kind = 'closures'
            union all
            select (st_dump(j.geom)).geom where p_layer.kind = 'lamps'
            union all
            -- A help point may be drawn as its building.
            select st_pointonsurface(part.geom) from st_dump(j.geom) as part where p_layer.kind = 'help'
        ) as s (geom)
        where j.fault is null
    )

    select format('Feature %s %s', j.number, j.fault) into v_fault
    from judged as j
    where j.fault is not null
    order by j.number
    limit 1;
    if found then
        raise invalid_parameter_value using message = v_fault;
    end if;
end
$$;

comment on function core.store_features(core.local_layers, jsonb) is
'Add the features of ops.replace_layer to a layer, or raise an error that names the first faulty one. A caller that '
'has read the opening hours passes them as the columns of core.places. Otherwise core.weekly_hours reads them.';
