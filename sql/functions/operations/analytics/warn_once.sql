create or replace function core.warn_once(p_kind text, p_message text) returns void
language plpgsql stable strict parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_setting constant text := 'saferoute.warned_of_' || md5(p_kind);
    v_statement constant text := extract(epoch from statement_timestamp())::text;
begin
    if current_setting(v_setting, true) is distinct from v_statement then
        perform set_config(v_setting, v_statement, true);
        raise warning using message = p_message,
            hint = 'No data does not mean no crime. There may be more gaps: see coverage() and the view sources.';
    end if;
end
$$;

comment on function core.warn_once(text, text) is
'Warns an analyst of a gap in the data, unless the statement has already had a warning of this kind. A view calls its '
'functions for each month and area, and would otherwise warn thousands of times.';
