create or replace function core.tg_crimes__publish_anew() returns trigger
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
begin
    perform core.publish_crimes(p_is_anew => true);
    return null;
end
$$;

comment on function core.tg_crimes__publish_anew() is
'Rebuilds the analysts'' copy of the crimes. After a stricter rule, its dead index entries and its statistics would '
'otherwise still give the exact places away.';
