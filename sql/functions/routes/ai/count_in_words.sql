create or replace function core.count_in_words(p_class text, p_counts jsonb, p_words jsonb) returns text
language sql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select replace(replace(replace(
    p_words ->> case
        when p_counts -> 'timed' = p_counts -> 'crimes'
            then case when p_counts -> 'then' = '0' then 'count_not_then' else 'count_then' end
        -- Here some crimes have no known hour, and none of the others happened at the hours of the walk. Give only the
        -- total, because "none at these hours" could be false.
        when p_counts -> 'then' = '0' then 'count'
        else 'count_at_least'
    end,
    '{class}', p_words ->> p_class), '{crimes}', p_counts ->> 'crimes'), '{then}', p_counts ->> 'then')
$$;

comment on function core.count_in_words(text, jsonb, jsonb) is
'Returns one sentence with the name of an offence class and its counts from core.cell_figures. p_words is the result of core.analysis_words.';
grant execute on function core.count_in_words(text, jsonb, jsonb) to saferoute_tasks;
