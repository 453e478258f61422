create or replace function core.prepare_first_risk(p_city text) returns void
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_city_id integer;
begin
    if not pg_try_advisory_xact_lock(hashtext('core.refresh_risk')) then
        return;
    end if;
    select c.city_id into v_city_id
    from core.cities as c
    where c.name = p_city and not exists (select from core.city_risk as r where r.city_id = c.city_id);
    if found and not core.has_sampled_edges(v_city_id) then
        perform core.sample_edges(v_city_id);
    end if;
end
$$;

comment on function core.prepare_first_risk(text) is
'Does the part of a city''s first risk refresh that needs only the map (core.sample_edges), so that a second session can do it while the first crimes are imported. Does nothing if the city already has risk sums, or if a refresh is running. Calling it is optional.';
