create or replace function ops.begin_rehearsal() returns json
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_user_id constant uuid := gen_random_uuid();
    v_obstacle text;
    v_position geometry;
begin
    perform set_config('request.is_dry_run', 'on', true);
    if exists (
        select from pg_catalog.pg_stat_activity as a
        where a.datname = current_database() and a.application_name = 'saferoute migrate'
    ) then
        raise lock_not_available;
    end if;
    -- Like core.call, lock the endpoints first. The other locks keep new triggers away until the rehearsal has ended.
    lock table core.endpoints in access share mode nowait;
    execute format('lock table %s in row exclusive mode nowait', array_to_string(core.rehearsed_tables(), ', '));
    v_obstacle := core.rehearsal_obstacle();
    if v_obstacle is not null then
        raise sqlstate 'SR180' using message = v_obstacle;
    end if;
    insert into core.contacts (
        contact_id, user_id, name, from_name, channel, address, language, priority, state, contact_user_id
    )
    select core.uuid_v7(), v_user_id, 'Nobody', 'Nobody', c.channel, c.address, 'en', 1, 'accepted', gen_random_uuid()
    from (values ('sms', '+12025550100'), ('email', 'nobody@rehearsal.invalid')) as c (channel, address);
    select st_centroid(c.walkable_bounds) into v_position from core.cities as c order by c.city_id limit 1;
    return json_build_object(
        'sub', v_user_id, 'lon', coalesce(st_x(v_position), 1), 'lat', coalesce(st_y(v_position), 1)
    );
end
$$;

comment on function ops.begin_rehearsal() is
'Makes up a walker with two contacts. Returns her id and a position, in a city if there is one. The caller must '
'roll this back. Raises lock_not_available during a migration, and SR180 with the text of core.rehearsal_obstacle.';
grant execute on function ops.begin_rehearsal() to authenticator, saferoute_tasks;
