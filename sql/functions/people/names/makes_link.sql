create or replace function core.makes_link(p_before text, p_ending text) returns boolean
language sql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select
    (
        lower(p_ending) = 'example'
        or exists (select from core.link_endings as e where e.ending = lower(p_ending))
    )
    -- Exempt names such as Dr.Ng, A.De and S.Kim, although ng, de and kim are top-level domains.
    and not (
        p_before ~* '^([[:alpha:]]|dr|fr|jr|md|mr|mrs|ms|mx|prof|rev|sr|st)$'
        and p_ending ~ '^[[:upper:]][[:lower:]]+$'
        and lower(p_ending) ~ (
            '^([a-z]{2}|abbott|best|black|blue|bond|camp|case|cash|chase|church|day|faith|fish|ford|fox|george|gold|green|house|'
            'hughes|joy|kim|land|law|lincoln|love|moe|norton|ong|page|rich|'
            'rogers|schmidt|schwarz|sharp|song|suzuki|walter|wang|weber|weir|xin|yun)$'
        )
    )
$$;

comment on function core.makes_link(text, text) is
'Returns whether phones would display the text "<p_before>.<p_ending>" as a link. That is the case if p_ending is a top-level domain (or "example"), unless the text looks like an initial or a title followed by a family name.';
grant execute on function core.makes_link(text, text) to saferoute_api;
