create or replace function core.vacuum_concerns() returns table (concern text, state text, says text, remedy text)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query
    select 'vacuum', h.state, h.problem, h.remedy from ops.vacuum_holders() as h;
end
$$;

comment on function core.vacuum_concerns() is
'Lists what holds back vacuum, for ops.verdict.';
