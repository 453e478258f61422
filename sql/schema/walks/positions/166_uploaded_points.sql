-- A row of core.journey_points would have to be filled field by field, because a DBA may add columns to the table. That
-- made an upload a seventh dearer.
do $$
begin
    if to_regtype('core.uploaded_point') is null then
        create type core.uploaded_point as (
            nth integer,
            journey_id uuid,
            user_id uuid,
            recorded_at timestamptz,
            cell text,
            geom geometry,
            speed_mps real,
            accuracy_m real,
            battery_pct real
        );
    end if;
end
$$;
comment on type core.uploaded_point is 'A position that has passed the checks. nth is the number of its call in a group.';
