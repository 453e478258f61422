-- migration: pre
-- The operator's e-mails get the findings of `saferoute check` from the verdict, like every other concern.

alter table if exists core.mailed_concerns
alter column is_from_check set default false,
alter column host set default '';
