-- Expiry holds walkers' locks, so a row that expires must find its decision without reading all the others.
select plan(2);

create temporary table notices (notice_id integer);
insert into notices values (7);
create trigger record after delete on notices
for each row execute function ops.tg_carried__record('{notice_id}', '{}');
insert into core.decisions (table_name, row_key, action)
select
    'notices',
    jsonb_build_object('notice_id', n),
    'add'
from generate_series(1, 10000) as n;
analyze core.decisions;

create function pg_temp.buffers() returns bigint language sql as $$
select pg_stat_get_xact_blocks_fetched('core.decisions'::regclass)
    + pg_stat_get_xact_blocks_fetched('core.decisions_pkey'::regclass)
$$;
create temporary table earlier as select pg_temp.buffers() as buffers;
select set_config('saferoute.is_expiring', 'on', true);
delete from notices;

select cmp_ok(pg_temp.buffers() - buffers, '<', 40::bigint, 'one row reads only a few pages') from earlier;
select is(action, 'remove', 'its decision is cleared') from core.decisions
where row_key = '{"notice_id": 7}';

select * from finish();
