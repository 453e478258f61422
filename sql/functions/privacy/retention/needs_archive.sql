create or replace function core.needs_archive(p_parent regclass, p_lower timestamptz, p_upper timestamptz) returns boolean
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return p_parent <> 'core.journey_points'::regclass or not (
        exists (select from core.retention_choice as c where c.archive_days = 0)
        or core.is_past_keeping(p_parent, p_lower, p_upper)
    );
end
$$;

comment on function core.needs_archive(regclass, timestamptz, timestamptz) is
'Returns whether a period must have a verified archive before it is dropped. Crimes always need one. Positions need none if the operator keeps no archives, or if the archive would have expired already.';
