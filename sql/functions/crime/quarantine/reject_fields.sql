create or replace function core.reject_fields(p_reject core.crime_rejects, p_header text[]) returns text[]
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select coalesce(
    p_reject.fixed,
    case
        when jsonb_typeof(p_reject.content -> 'fields') = 'array'
            then array(select e.field from jsonb_array_elements_text(p_reject.content -> 'fields') with ordinality as e (field, nth) order by e.nth)
        else array(select p_reject.content ->> u.name from unnest(p_header) with ordinality as u (name, nth) order by u.nth)
    end
)
$$;

comment on function core.reject_fields(core.crime_rejects, text[]) is
'Returns the fields of a rejected row in the file''s order: the fixed ones if an operator has fixed it, otherwise the original ones.';
