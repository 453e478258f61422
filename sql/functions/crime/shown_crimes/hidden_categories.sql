create or replace function core.hidden_categories(p_source text, p_is_for_risk boolean) returns text[]
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    -- Every walk asks this, and most installations hide nothing.
    if not exists (select from core.crime_precision as r where r.level = 'hidden') then
        return '{}';
    end if;
    return array(
        select k.category
        from core.crime_categories as k
        cross join lateral core.precision_level(p_source, k.category, null, p_is_for_risk) as l
        where l.level = 'hidden'
    );
end
$$;

comment on function core.hidden_categories(text, boolean) is
'Returns the categories whose crimes are hidden for a source. With p_is_for_risk, it returns only those that add '
'nothing to the risk either.';
grant execute on function core.hidden_categories(text, boolean) to saferoute_api, saferoute_tasks;
