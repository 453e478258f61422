create or replace function core.is_past_keeping(p_parent regclass, p_lower timestamptz, p_upper timestamptz) returns boolean
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return p_parent = 'core.journey_points'::regclass
        and exists (select from ops.retentions as r where r.name = 'positions' and p_upper <= ops.believed_now() - r.kept_for)
        and not exists (
            select from core.partition_archives as a
            where a.parent = p_parent and a.lower_bound = p_lower and a.superseded_by is null and a.keep_until > ops.believed_now()
        );
end
$$;

comment on function core.is_past_keeping(regclass, timestamptz, timestamptz) is
'Returns whether a period may no longer be kept even in an archive. This is never so for crimes, for a restored period that is still held, or before the operator of a migrated installation has chosen.';
