create or replace function core.tg_cities__publish() returns trigger
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
begin
    if (old.name, old.time_zone, old.walkable_bounds) is distinct from (new.name, new.time_zone, new.walkable_bounds)
    then
        perform core.publish_crimes(st_collect(core.public_reach(old), core.public_reach(new)));
    end if;
    return null;
end
$$;

comment on function core.tg_cities__publish() is
'Updates the analysts'' copy of the crimes in and around a city that was added, changed or removed.';
