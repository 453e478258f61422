-- An operator's category for a publisher's name overrules a model's, whichever comes first.
select plan(6);

insert into core.crime_name_suggestions (published_name, category, model) values
('zorbing', 'robbery', 'light'), ('quux', 'robbery', 'light'), ('blorp', 'robbery', 'light'), ('fnord', null, 'light');
create temporary view names as
select
    s.name,
    n.category,
    coalesce(m.is_accepted, false) as is_model_labelled
from unnest('{zorbing,quux,blorp,fnord}'::text[]) as s (name)
left join core.crime_category_names as n on s.name = n.published_name
left join core.crime_name_suggestions as m on s.name = m.published_name;

insert into core.crime_category_names (published_name, category) values ('quux', 'kidnapping');
select core.accept_crime_suggestions('{zorbing,quux,fnord}');
select row_eq(
    $$select * from names where name = 'zorbing'$$, row('zorbing', 'robbery', true)::names,
    'an accepted suggestion becomes the category, and is marked as model-labelled'
);
select row_eq(
    $$select * from names where name = 'quux'$$, row('quux', 'kidnapping', false)::names,
    'a name keeps the category that an operator gave it'
);
select is((
    select category from names
    where name = 'blorp'
), null, 'a suggestion that is not named has no effect');
select is((
    select category from names
    where name = 'fnord'
), null, 'a suggestion without a category has no effect');

select core.map_crime_name(' ZORBING ', 'homicide');
select row_eq(
    $$select * from names where name = 'zorbing'$$, row('zorbing', 'homicide', false)::names,
    'an operator''s category replaces an accepted suggestion, whatever the case of the name'
);
select core.map_crime_name('Blorp', 'homicide');
select bag_eq(
    'select published_name from core.crime_name_suggestions', array['quux', 'fnord'],
    'only the suggestions for the mapped names are deleted'
);
