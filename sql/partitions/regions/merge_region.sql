create or replace function core.merge_region(p_prefix text) returns boolean
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_label text;
begin
    perform core.check_prefix(p_prefix, 4);
    with merged as (
        delete from core.regions as r where starts_with(r.prefix, p_prefix) and r.prefix <> p_prefix returning r.label
    )

    select min(m.label) into v_label from merged as m;
    if v_label is not null then
        insert into core.regions (prefix, label) values (p_prefix, v_label);
        return true;
    elsif exists (select from core.merge_plan(p_prefix)) then
        return false;
    elsif exists (select from core.regions as r where r.prefix = p_prefix) then
        raise exception using errcode = 'invalid_parameter_value', message = format('%s is one region already, so there are no partitions to merge', p_prefix);
    end if;
    raise exception using errcode = 'invalid_parameter_value', message = format('No region begins with the geohash prefix %s, so there are no partitions to merge', p_prefix);
end
$$;

comment on function core.merge_region(text) is
'Replaces the regions within a geohash prefix with the prefix itself in core.regions, and returns true. Returns false if an earlier call has already done so but some leaf partitions have yet to be merged.';
