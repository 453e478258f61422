create or replace function core.split_region(p_prefix text) returns boolean
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_region core.regions;
begin
    perform core.check_prefix(p_prefix, 4);
    delete from core.regions as r where starts_with(p_prefix, r.prefix) returning r.* into v_region;
    if found then
        insert into core.regions (prefix, label)
        select u.prefix, v_region.label from unnest(core.split_prefixes(v_region.prefix, p_prefix)) as u (prefix);
        return true;
    elsif exists (select from core.split_plan(p_prefix)) then
        return false;
    elsif exists (select from core.regions as r where starts_with(r.prefix, p_prefix)) then
        raise exception using errcode = 'invalid_parameter_value', message = format('The region %s has been split already. To split it further, give a longer geohash prefix', p_prefix);
    end if;
    raise exception using errcode = 'invalid_parameter_value', message = format('%s is not a region with its own partitions. See `saferoute partitions regions list`', p_prefix);
end
$$;

comment on function core.split_region(text) is
'Replaces the region that contains a geohash prefix with core.split_prefixes in core.regions, and returns true. Returns false if an earlier call has already done so but some leaf partitions have yet to be split.';
