create or replace function core.shortened_runs(p_text text, p_kept integer) returns text
language plpgsql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- This lists a run of each letter, with and without an accent. The back reference in ([a-z])\1\1+ would take cubic
    -- time, which is a minute for 1,600 letters.
    v_run constant text := rtrim(
        regexp_replace('abcdefghijklmnopqrstuvwxyz', '.', '\&{3,}|(?:\&\\u0301){3,}|', 'g'), '|'
    );
begin
    -- The text has no capitals, so two of them can mark the ends of a run.
    return regexp_replace(
        regexp_replace(p_text, v_run, 'B\&E', 'g'), 'B([a-z]\u0301?)[^E]*E', repeat('\1', p_kept), 'g'
    );
end
$$;

comment on function core.shortened_runs(text, integer) is
'Shortens each run of three or more equal letters to p_kept letters. The text must be in lower case.';
grant execute on function core.shortened_runs(text, integer) to saferoute_tasks;
