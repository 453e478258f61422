-- migration: data
-- Fill the analysts' copy of the crimes. Imports wait meanwhile, but no call does.
select core.publish_crimes();

analyze core.published_crimes, core.crime_categories;
