create or replace function core.own_words(p_text text) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- This is one of our links, even if it is cut short, or a whole token. A map's link may have long words too.
    v_private_link constant text := '(https?://\S*)?/(alert|check-in|watch|contact|safety)(\?home)?#[\w-]{20,}'
        '|(https?://\S*#|(?<![^\s("“#]))[\w-]{43}(?![\w-])';
    v_quote text[];
    v_beginnings text[];
    v_start integer;
    v_notice_at integer;
begin
    p_text := left(p_text, 2000);
    -- Our text may itself quote somebody, and those quotation marks do not end it.
    if strpos(p_text, 'Safe Route') > 0 then
        p_text := regexp_replace(p_text, '(\n[^\n"]{1,80}: )"([^"\n]*)"', '\1''\2''', 'g');
    end if;
    -- A phone sends a reaction as an SMS that quotes our text, or the start of it.
    for v_quote in
        select regexp_matches(p_text, '(["“„«‘][\s\u00a0\u202f]*([^"“”»]{12,})(?:["“”»’]|…$))', 'g')
    loop
        if v_beginnings is null then
            v_beginnings := array(
                select distinct substring(t.body from '^[^{.]{9,30}\.?') from core.message_templates as t
                where t.channel = 'sms'
            );
        end if;
        if exists (select from core.emergency_phrases as e where strpos(v_quote[2], e.phrase) > 0) or exists (
            select from unnest(v_beginnings) as b (beginning)
            where starts_with(v_quote[2], b.beginning)
                -- Somebody may have said the same words, unless they are our name or the phone has cut them off.
                and (b.beginning like '%: ' or v_quote[1] ~ '(…|\.\.\.)\W*$')
        ) then
            p_text := replace(p_text, v_quote[1], '“…”');
        end if;
    end loop;

    -- A pasted text runs from its first words to the end of its notice.
    loop
        select min(nullif(strpos(p_text, e.phrase), 0)) into v_notice_at from core.emergency_phrases as e;
        select min(nullif(strpos(left(p_text, v_notice_at), left(t.body, 11)), 0)) into v_start
        from core.message_templates as t
        where t.channel = 'sms' and v_notice_at is not null;
        exit when v_start is null;
        p_text := left(p_text, v_start - 1) || regexp_replace(substr(p_text, v_notice_at), '^[^.\u0964\n]*.?', '…');
    end loop;

    return btrim(core.without_our_texts(regexp_replace(p_text, v_private_link, '…', 'g')), e' \t\r\n');
end
$$;

comment on function core.own_words(text) is
'Returns a reply without our own text, whose words are not the sender''s, and without private links. “…” stands in '
'the place of a quotation.';
grant execute on function core.own_words(text) to saferoute_tasks;
