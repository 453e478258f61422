create or replace function core.walk_was_late(p_watch core.watches) returns boolean
language plpgsql stable parallel safe security invoker
as $$
begin
    return p_watch.was_late or exists (select from core.twin_watches(p_watch) as t where t.was_late);
end
$$;

comment on function core.walk_was_late(core.watches) is
'Returns whether this watch, or another one of the same walk, has ever been late.';
grant execute on function core.walk_was_late(core.watches) to saferoute_api, saferoute_tasks;
