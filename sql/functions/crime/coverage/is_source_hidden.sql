create or replace function core.is_source_hidden(p_source text, p_is_for_risk boolean) returns boolean
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_hidden constant text[] := core.hidden_categories(p_source, p_is_for_risk);
begin
    if v_hidden = '{}' then
        return false;
    end if;
    return coalesce(
        (select bool_and(s.category = any(v_hidden)) from core.source_categories as s where s.source = p_source),
        -- Crimes that were inserted by hand have no recorded categories.
        (select bool_and(k.category = any(v_hidden)) from core.crime_categories as k)
    );
end
$$;

comment on function core.is_source_hidden(text, boolean) is
'Returns whether every category that a source has published is among its core.hidden_categories.';
grant execute on function core.is_source_hidden(text, boolean) to saferoute_api, saferoute_tasks;
