create or replace function core.hidden_categories_warning(p_sources text[]) returns text
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if not exists (select 1 from core.crime_precision as r where r.level = 'hidden') then
        return null;
    end if;
    return (
        select 'Crimes of these hidden categories may be left out: ' || string_agg(distinct h.category, ', ')
        from core.shown_categories(p_sources) as k cross join unnest(k.hidden) as h (category)
        where h.category not like '%reported by people'
    );
end
$$;

comment on function core.hidden_categories_warning(text[]) is
'Returns a warning that names the categories that are hidden for any of these sources, or null if there are none.';
