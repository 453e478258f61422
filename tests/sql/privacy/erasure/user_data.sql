-- The rows of core.user_data are usable. retention/schema_walk.sql checks that no table is missing.
select plan(4);

select is_empty(
    $$select d.relation from core.user_data as d
      where not exists (
          select from pg_attribute as a
          where a.attrelid = d.relation and a.attname = d.user_column and a.atttypid = 'uuid'::regtype
      )$$,
    'every listed user column exists'
);
select is_empty(
    $$select d.erase_with from core.user_data as d where d.erase_with is not null
      and to_regprocedure(format('core.%I(uuid, bigint)', d.erase_with)) is null$$,
    'every listed erase function exists'
);
select is_empty(
    $$select d.relation from core.user_data as d where d.erase_with is null and not exists (
          select from pg_index as i inner join pg_attribute as a on a.attrelid = i.indrelid and a.attnum = i.indkey[0]
          where i.indrelid = d.relation and a.attname = d.user_column
      )$$,
    'a table without an erase function has an index on its user column'
);
select is_empty(
    $$select t.name, f.key from core.describe_user_data() as t, json_each_text(t.fields) as f (key, meaning)
      where f.meaning is null$$,
    'every field of an export has a description'
);
