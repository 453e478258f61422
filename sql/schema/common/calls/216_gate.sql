-- Workers may not name core.endpoints, so they take their shared lock on it by naming this view.
create or replace view tasks.gate as
select from core.endpoints;
comment on view tasks.gate is
'A worker names this view before each call, and so waits there for a migration. Nobody may read it.';
