create or replace function core.map_crime_name(p_name text, p_category text) returns void
language sql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
delete from core.crime_name_suggestions as s
where s.published_name = lower(btrim(p_name));

insert into core.crime_category_names (published_name, category)
values (lower(btrim(p_name)), p_category)
on conflict (published_name) do update set category = excluded.category;
$$;

comment on function core.map_crime_name(text, text) is
'Gives a publisher''s name for a crime the category that an operator chose. This overrules a model, so its suggestion '
'is deleted, and the name no longer counts as model-labelled. Stored crimes need core.correct_crime_categories.';
