create or replace function core.has_zone(p_time text) returns boolean
language sql immutable parallel safe security invoker
as $$
select
    -- LIKE is the quick test of the usual forms.
    p_time like '____-__-__T__:__:__%Z' or p_time like '____-__-__T__:__:__+__:__' or p_time like '____-__-__T__:__:__-__:__'
    or p_time ~* '^\d{4}-?\d\d-?\d\d[T ]\d\d:?\d\d(:?\d\d(\.\d+)?)? ?(Z|UTC|GMT|[+-]\d\d?(:?\d\d)?|[A-Z]+/[A-Z_/]+)$'
    or p_time ~* '^([a-z]{3}, )?\d\d? [a-z]{3} \d{4} \d\d:\d\d(:\d\d)? (Z|UTC|GMT|[+-]\d{4})$'
    or p_time ~* '^(now|[+-]?infinity)$'
$$;

comment on function core.has_zone(text) is
'Whether a text can be cast to timestamptz without the zone of the server: a date of ISO 8601 with a time and an offset, Z, UTC, GMT or a place such as Europe/London; a date of e-mail and HTTP (Wed, 16 Dec 2026 15:30:00 GMT); or now and infinity, which need no zone. Names as IST stand for several zones, and GMT+2 is read as two hours behind: neither counts. Inlined, so it has no search_path of its own.';
revoke all on function core.has_zone(text) from public;
grant execute on function core.has_zone(text) to saferoute_api, saferoute_ingest, saferoute_tasks, authenticator;
