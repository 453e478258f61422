create or replace function core.says_yes(p_field text) returns boolean
language sql immutable parallel safe security invoker
-- This function is not STRICT and sets no search_path, because either would prevent inlining.
as $$
select lower(core.trim_field(p_field)) = any(
    '{1, 1.0, x, y, yes, t, true, si, sí, s, sim, verdadero, verdadeiro, oui, vrai, j, ja, wahr, हाँ, हां}'::text[]
)
$$;

comment on function core.says_yes(text) is 'Returns whether a field of a column of yes and no holds a yes.';
