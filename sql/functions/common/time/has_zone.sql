create or replace function core.has_zone(p_time text) returns boolean
language sql immutable parallel safe security invoker
as $$
select
    -- Try LIKE first, because it is faster than the regular expressions and covers the most common formats.
    p_time like '____-__-__T__:__:__%Z' or p_time like '____-__-__T__:__:__+__:__' or p_time like '____-__-__T__:__:__-__:__'
    or p_time ~* '^\d{4}-?\d\d-?\d\d[T ]\d\d:?\d\d(:?\d\d(\.\d+)?)? ?(Z|UTC|GMT|[+-]\d\d?(:?\d\d)?|[A-Z]+/[A-Z_/]+)$'
    or p_time ~* '^([a-z]{3}, )?\d\d? [a-z]{3} \d{4} \d\d:\d\d(:\d\d)? (Z|UTC|GMT|[+-]\d{4})$'
    or p_time ~* '^(now|[+-]?infinity)$'
$$;

comment on function core.has_zone(text) is
'Returns whether a text can be cast to timestamptz without depending on the server''s time zone. It accepts an ISO 8601 date and time with an offset, Z, UTC, GMT or a zone name such as Europe/London. It also accepts e-mail and HTTP dates (Wed, 16 Dec 2026 15:30:00 GMT), now and infinity. It rejects abbreviations such as IST, which are ambiguous, and GMT+2, which PostgreSQL reads as two hours behind GMT. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.has_zone(text) to saferoute_api, saferoute_ingest, saferoute_tasks, authenticator;
