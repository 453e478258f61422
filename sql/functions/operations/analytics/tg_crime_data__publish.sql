create or replace function core.tg_crime_data__publish() returns trigger
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_box geometry;
    v_times tstzmultirange;
begin
    with hours as (
        select date_bin('1 hour', c.occurred_at, 'epoch') as since, st_extent(c.geom)::geometry as box
        from changed as c where c.source <> 'people'
        group by date_bin('1 hour', c.occurred_at, 'epoch')
    )

    select
        st_setsrid(st_extent(h.box), 4326) as box, range_agg(tstzrange(h.since, h.since + interval '1 hour')) as times
    into v_box, v_times from hours as h;
    if v_times is not null then
        perform core.publish_crimes((core.stored_crime_bounds(v_box, null, 'UTC')).box, v_times);
    end if;
    return null;
end
$$;

comment on function core.tg_crime_data__publish() is
'Updates the analysts'' copy for the places and times of the police''s crimes that a statement has changed.';
