-- migration: data
-- Version 1.6 also recorded a removed, replaced or forgotten program as stopped.
update core.programs set is_wanted = false
where is_stopped;
