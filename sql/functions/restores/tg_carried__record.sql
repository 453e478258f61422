create or replace function ops.tg_carried__record() returns trigger
language plpgsql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
declare
    v_old jsonb;
    v_new jsonb;
    v_row jsonb;
    v_key jsonb;
    v_user_id uuid;
    v_columns text;
    v_fields jsonb;
begin
    if tg_argv[1] = '{}' then
        v_old := to_jsonb(old);
        v_new := to_jsonb(new);
    else
        -- Convert only the columns that are needed, because PostGIS runs a query for each geometry that becomes JSON.
        select string_agg(format('$1.%I', c), ', ') into v_columns from unnest(tg_argv[0]::text[] || tg_argv[1]::text[] || '{user_id}') as c;
        execute format('select to_jsonb(o), to_jsonb(n) from (select %s) as o, (select %s) as n', v_columns, replace(v_columns, '$1', '$2'))
        into v_old, v_new using old, new;
    end if;
    v_row := coalesce(v_old, v_new);
    v_key := (select jsonb_object_agg(k, v_row -> k) from unnest(tg_argv[0]::text[]) as k);
    v_user_id := v_row ->> 'user_id';
    -- An alarm must not fail because the record has been dropped.
    if current_setting('saferoute.records', true) = 'off' or v_user_id = core.self_test_user() or to_regclass('core.decisions') is null then
        return null;
    end if;
    if current_setting('saferoute.is_expiring', true) = 'on' then
        -- Expiry is nobody's decision, and must not keep a person's id for longer.
        update core.decisions as d set action = 'remove', fields = '{}' where tg_op = 'DELETE' and d.table_name = tg_table_name and d.row_key = v_key;
        return null;
    elsif v_user_id is null and v_row ? 'alert_id' then
        if exists (select from core.alerts as a where a.alert_id = (v_row ->> 'alert_id')::uuid and a.user_id = core.self_test_user()) then
            return null;
        end if;
    elsif v_user_id is not null and v_new ->> 'user_id' is null then
        -- An erasure is recorded as a whole.
        if exists (select from core.erasures as e where e.user_digest = core.user_digest(v_user_id) and e.finished_at is null) then
            return null;
        end if;
    elsif v_new -> 'geom' is distinct from v_old -> 'geom' then
        -- The JSON form of a geometry rounds its coordinates.
        execute format('select %s from (select $1.*) as t', core.row_as_json(tg_relid)) into v_new using new;
    end if;
    select jsonb_object_agg(f.key, f.value) into v_fields
    from jsonb_each(v_new) as f
    where case when tg_argv[1] = '{}' then f.value is distinct from v_old -> f.key else f.key = any(tg_argv[1]::text[]) end;
    perform core.store_decision(
        tg_table_name, v_key, v_user_id, case tg_op when 'INSERT' then 'add' when 'UPDATE' then 'change' else 'remove' end, v_fields
    );
    return null;
end
$$;

comment on function ops.tg_carried__record() is
'Records in core.decisions what one of our functions did to a row. The first argument lists the key''s columns. The second lists the columns to record, or is empty for those that changed.';
