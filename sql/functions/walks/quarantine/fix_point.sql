create or replace function core.fix_point(p_quarantine_id bigint, p_changes json) returns void
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_kept core.point_quarantine;
    v_unknown text;
begin
    select q.* into v_kept from core.point_quarantine as q where q.quarantine_id = p_quarantine_id for update;
    if not found then
        raise exception using errcode = 'no_data_found', message = format('point:%s is not in the quarantine of rejected rows. See `saferoute quarantine list`', p_quarantine_id);
    end if;
    select string_agg(k.name, ', ' order by k.name) into v_unknown
    from json_object_keys(p_changes) as k (name)
    where k.name not in ('recorded_at', 'lon', 'lat', 'speed_mps', 'accuracy_m', 'battery_pct');
    if v_unknown is not null then
        raise exception using errcode = 'invalid_parameter_value', message = format(
            'A position has no field %s. Use recorded_at, lon, lat, speed_mps, accuracy_m or battery_pct', v_unknown
        );
    end if;
    v_kept.fixed := core.changed_point(v_kept, p_changes);
    if core.recheck_point(v_kept, null) = 'unreadable' then
        -- Leave the point's values out of the error message, because the message is logged.
        raise exception using errcode = 'invalid_parameter_value', message = format('point:%s cannot be read with these values. Give an ISO 8601 time for recorded_at, and numbers for the other fields', p_quarantine_id);
    end if;
    update core.point_quarantine as q set
        fixed = v_kept.fixed,
        recorded_at = (select p.recorded_at from core.read_points(json_build_array(v_kept.fixed)) as p)
    where q.quarantine_id = p_quarantine_id;
end
$$;

comment on function core.fix_point(bigint, json) is
'Changes values of a quarantined point, on top of earlier fixes. The original is kept in core.point_quarantine.point. Raises an error if the changed point cannot be parsed.';
