create or replace function core.tg_crime_precision__changed() returns trigger
language plpgsql volatile security invoker
set search_path = core, public, pg_temp
as $$
begin
    perform core.recount_shown_crimes();
    return null;
end
$$;

comment on function core.tg_crime_precision__changed() is
'Applies a change of core.crime_precision to the crime counts of routes and analyses in the same transaction, so that a stricter rule takes effect at once.';
