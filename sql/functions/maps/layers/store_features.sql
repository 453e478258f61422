create or replace function core.store_features(p_layer core.local_layers, p_features jsonb) returns void
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
set jit = off
set datestyle = 'ISO, MDY'
as $$
declare
    v_zone constant text := (select c.time_zone from core.cities as c where c.city_id = p_layer.city_id);
    v_closures constant jsonb := case when p_layer.kind = 'closures' then p_features else '[]' end;
    v_listed constant integer := 5;
    v_faults text[];
    v_has_midnights boolean;
begin
    if p_layer.options ->> 'dates' = 'day-first' then
        set local datestyle = 'ISO, DMY';
    end if;
    with given as materialized (
        select
            f.ordinality as nth, coalesce(f.row, 'Feature ' || f.ordinality) as label,
            nullif(trim(f.name), '') as name, sign(nullif(f.level, '')::numeric) as level,
            st_force2d(case
                when st_srid(f.geom) in (0, 4326) then st_setsrid(f.geom, 4326) else st_transform(f.geom, 4326)
            end) as geom,
            case
                when p_layer.kind = 'help'
                    then coalesce(core.usual_hours(f.opening_hours), nullif(trim(f.opening_hours), ''))
            end as opening_hours,
            f.open_minutes, f.unknown_minutes, f.first_week, f.week_schedules
        from rows from (jsonb_to_recordset(p_features) as (
            geom geometry, name text, level text, opening_hours text, open_minutes int4multirange[],
            unknown_minutes int4multirange[], first_week date, week_schedules smallint[], "row" text
        )) with ordinality as f
    ),

    judged as materialized (
        select g.*, p.starts_at, p.ends_at, p.closed_hours, p.has_midnights, case
            when coalesce(st_isempty(g.geom), true) then 'has no geom'
            when greatest(-st_xmin(g.geom), st_xmax(g.geom), -st_ymin(g.geom), st_ymax(g.geom)) > 360
                then 'has coordinates that are not degrees, and does not state their system'
            when p_layer.kind = 'lamps' and st_dimension(g.geom) > 0 then 'is not a point, as a lamp must be'
            when greatest(length(g.name), length(g.opening_hours), length(p.closed_hours)) > 2000
                then 'has a text of over 2,000 characters'
            when st_npoints(g.geom) > 1 then coalesce(p.fault, core.shape_fault(g.geom))
            else p.fault
        end as fault
        from given as g
        left join core.closure_periods(v_closures, v_zone) as p on p.nth = g.nth
        order by g.nth
    ),

    stored as (
        insert into core.local_features (
            layer_id, name, geom, level, starts_at, ends_at, closed_hours, opening_hours, open_minutes,
            unknown_minutes, first_week, week_schedules)
        select
            p_layer.layer_id, j.name, s.geom, j.level, j.starts_at, j.ends_at, j.closed_hours, j.opening_hours,
            coalesce(j.open_minutes, core.weekly_hours(j.opening_hours)), j.unknown_minutes, j.first_week,
            j.week_schedules
        from judged as j
        cross join lateral (
            -- The default method would cut a hole where two parts overlap.
            select st_makevalid(j.geom, 'method=structure keepcollapsed=true') where p_layer.kind = 'closures'
            union all
            select (st_dump(j.geom)).geom where p_layer.kind = 'lamps'
            union all
            -- A help point may be drawn as its building.
            select st_pointonsurface(part.geom) from st_dump(j.geom) as part where p_layer.kind = 'help'
        ) as s (geom)
        where not exists (select from judged as o where o.fault is not null)
    )

    select
        array_agg(j.label || ' ' || j.fault order by j.nth) filter (where j.fault is not null),
        bool_or(j.has_midnights)
    into v_faults, v_has_midnights
    from judged as j;
    if v_faults is not null then
        raise invalid_parameter_value using message = array_to_string(v_faults[:v_listed], '. ') || case
            when cardinality(v_faults) > v_listed then format('. In all, %s rows are faulty', cardinality(v_faults))
            else ''
        end;
    elsif v_has_midnights then
        raise warning 'Times that are all midnights were read as dates, so each closure includes its last day.';
    end if;
end
$$;

comment on function core.store_features(core.local_layers, jsonb) is
'Add the features of ops.replace_layer to a layer, or raise an error that names the first faulty ones, by their key '
'"row" if they have it. A caller that has read the opening hours passes them as the columns of core.places. Otherwise '
'core.weekly_hours reads them.';
