create or replace function core.usual_time(p_text text) returns text
language sql immutable parallel safe security invoker
-- Recognise common formats by the characters left after removing the digits. That is three times as fast as a regular
-- expression.
as $$
select case
    when translate(p_text, '0123456789', '') in (
        '--', '//', '..', '-- :', '-- ::', '-- ::.', '--T:', '--T::', '--T::.', '--T::Z', '--T::.Z', '--T::+:', '--T::-:', '-- ::+', '// ::+',
        '// :', '// ::', '.. :', '.. ::', '// : AM', '// : PM', '// :: AM', '// :: PM'
    ) then p_text
    when p_text ~ '^\d{4}-\d\d$' then p_text
    else core.rewritten_time(p_text)
end
$$;

comment on function core.usual_time(text) is
'Returns a time from a file in a format that core.local_time parses: unchanged if the format is common, otherwise through core.rewritten_time. The function sets no search_path, so that PostgreSQL can inline it.';
