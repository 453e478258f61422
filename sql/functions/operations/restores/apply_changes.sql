create or replace function core.apply_changes(p_table regclass, p_changes jsonb[], p_displaces boolean default false) returns setof jsonb
language plpgsql volatile strict parallel unsafe security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    v_key constant text := core.same_key(p_table, 'p');
    v_from constant text := format(
        'unnest($1) as x, jsonb_to_record(x) as c (action text, "row" jsonb, skip text[]), jsonb_populate_record(null::%s, c.row) as k', p_table
    );
    v_half constant integer := cardinality(p_changes) / 2;
    v_columns text;
    v_values text;
    v_settable text;
    v_same text;
    v_kept jsonb;
begin
    select
        string_agg(quote_ident(a.attname), ', '), string_agg('k.' || quote_ident(a.attname), ', '),
        string_agg(quote_ident(a.attname), ', ') filter (where a.attidentity = '')
    into v_columns, v_values, v_settable
    from pg_catalog.pg_attribute as a
    where a.attrelid = p_table and a.attgenerated = '' and exists (select from unnest(p_changes) as c where c -> 'row' ? a.attname);

    for v_kept in select c -> 'row' from unnest(p_changes) as c where c ->> 'action' = 'keep_only' loop
        execute format(
            'delete from %1$s as t where not exists (select from jsonb_populate_recordset(null::%1$s, $1) as k where %2$s) %3$s',
            p_table, v_key, (select string_agg(format('and t.%I = %L', f.key, f.value), ' ') from jsonb_each_text(v_kept - 'keys') as f)
        ) using v_kept -> 'keys';
    end loop;
    execute format($q$delete from %s as t using %s where c.action = 'remove' and %s$q$, p_table, v_from, v_key) using p_changes;
    for v_same in select core.same_key(p_table, 'u') where p_displaces loop
        execute format(
            $q$delete from %s as t using %s where %s and not (%s) and %s$q$, p_table, v_from, v_same, v_key,
            case when p_table = 'core.users'::regclass then 'core.user_digest(t.user_id) in (select e.user_digest from core.erasures as e)' else 'true' end
        ) using p_changes;
    end loop;
    if v_settable is not null then
        execute format(
            $q$update %1$s as t set (%2$s) = (select %2$s from jsonb_populate_record(t, c.row - coalesce(c.skip, '{}'))) from %3$s where %4$s$q$,
            p_table, v_settable, v_from, v_key
        ) using p_changes;
        execute format(
            $q$insert into %1$s (%2$s) overriding system value select %3$s from %4$s where c.action = 'add' and not exists (select from %1$s as t where %5$s)$q$,
            p_table, v_columns, v_values, v_from, v_key
        ) using p_changes;
    end if;
exception when data_exception or integrity_constraint_violation or syntax_error_or_access_rule_violation or sqlstate 'SR000' then
    if v_half = 0 then
        return next p_changes[1] || jsonb_build_object('table', p_table, 'problem', sqlerrm);
    else
        return query select core.apply_changes(p_table, p_changes[:v_half], p_displaces);
        return query select core.apply_changes(p_table, p_changes[v_half + 1:], p_displaces);
    end if;
end
$$;

comment on function core.apply_changes(regclass, jsonb[], boolean) is
'Applies changes to a table, and returns those that failed, each with its "table" and "problem". A change has an "action" as in core.decisions, a "row", and the columns to "skip" if the row exists. If p_displaces, a row takes the place of one with the same unique key, except that an account displaces only an erased one.';
