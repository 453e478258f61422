create or replace function core.tg_regions__skip_overlap() returns trigger
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_other constant text := (
        select min(r.prefix) from core.regions as r
        where r.prefix <> new.prefix and (starts_with(new.prefix, r.prefix) or starts_with(r.prefix, new.prefix))
    );
begin
    if v_other is null then
        return new;
    end if;
    raise warning 'The region % was not added, because it overlaps the region %', new.prefix, v_other
    using hint = 'Use `saferoute partitions split` or `merge` to change the regions of an area.';
    return null;
end
$$;

comment on function core.tg_regions__skip_overlap() is
'Skips a new region that overlaps another, with a warning. No period could have leaves for both.';
