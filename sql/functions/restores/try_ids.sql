create or replace function core.try_ids(p_query text, p_since timestamptz, p_ids uuid[] default '{}') returns uuid[]
language plpgsql stable strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_ids uuid [];
begin
    -- A transaction commits a little after the time that it stores, and a last message is sent a little after the end.
    execute format('select array(%s)', p_query) into v_ids using p_since, interval '5 minutes', p_ids;
    return array_remove(v_ids, null);
exception when undefined_table or undefined_column then
    return '{}';
end
$$;

comment on function core.try_ids(text, timestamptz, uuid[]) is
'Runs one query of core.alarm_ids, with p_since as $1, a margin of time as $2 and p_ids as $3. Returns no ids if its table has been dropped, which core.save_alarms reports.';
