-- A restore replays people's decisions, so they must outlast the oldest backup.
select plan(3);

create temporary table earlier as select
    name,
    kept_for
from core.retentions;
create temporary view changed as
select
    name,
    kept_for
from core.retentions
except
select
    name,
    kept_for
from earlier;

select core.keep_decisions_for_backups('23 days');
select is_empty('table changed', 'backups that end before the decisions change nothing');
select core.keep_decisions_for_backups('99 days');
select results_eq(
    'table changed', $$values ('decisions', interval '99 days')$$, 'longer backups lengthen only this retention'
);
select core.keep_decisions_for_backups('23 days');
select results_eq(
    'table changed', $$values ('decisions', interval '99 days')$$, 'shorter backups do not shorten it again'
);
