create or replace function core.split_region(p_prefix text) returns boolean
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_label text;
begin
    perform core.check_prefix(p_prefix, 4);
    delete from core.regions as r where r.prefix = p_prefix returning r.label into v_label;
    if found then
        insert into core.regions (prefix, label) select u.prefix, v_label from unnest(core.child_prefixes(p_prefix)) as u (prefix);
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
'Replaces a region''s geohash prefix with its 32 child prefixes in core.regions, and returns true. Returns false if an earlier call has already done so but some leaf partitions have yet to be split.';
