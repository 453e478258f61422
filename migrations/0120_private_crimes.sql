-- migration: data slow
-- Crimes in homes, and those with unknown names, were shown with their exact place and time.
select core.rejudge_crime_names();

-- A feed's next refresh imports all rows again, which removes unfounded reports and events that are no crimes.
update core.feeds set version = null, digest = null
where content = 'crimes';
