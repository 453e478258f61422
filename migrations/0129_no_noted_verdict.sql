-- migration: post
-- ops.backup_findings has replaced the verdict that `saferoute backup` noted.
-- squawk-ignore-file ban-drop-column
alter table core.last_backup drop column if exists state, drop column if exists problems;
