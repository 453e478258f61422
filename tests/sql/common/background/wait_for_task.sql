-- A wait that overlooks its task runs into the statement timeout.
select plan(5);

set local statement_timeout = '20s';
select core.enqueue_task('alarm', 'deliver', '[]', '50 ms');
select tasks.wait_for_task('alarm', '1 hour', '10 ms');
select isnt_empty($$select * from pgmq.read('alarm', 3600, 1)$$, 'the wait ends when a task is due, and leaves it');

select core.enqueue_task('default', 'tidy', '[]');
select tasks.wait_for_task('default', '1 hour', '10 ms');
select isnt_empty($$select * from pgmq.read('default', 3600, 1)$$, 'the default queue has its own wait');

select core.enqueue_task('bulk', 'export', '[]');
select lives_ok($$select tasks.wait_for_task('bulk', '1 hour', '10 ms')$$, 'the bulk queue has its own wait');

create temporary table began as select clock_timestamp() as moment;
select lives_ok($$select tasks.wait_for_task('alarm', '100 ms', '10 ms')$$, 'the wait ends at its timeout');
select ok(
    (select clock_timestamp() - moment >= '100 ms' from began),
    'neither a task that is taken nor a task of another queue ends it sooner'
);
