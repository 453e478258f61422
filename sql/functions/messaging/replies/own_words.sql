create or replace function core.own_words(p_text text) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_quotation text;
    v_start integer;
    v_notice_at integer;
begin
    p_text := left(p_text, 2000);
    -- A phone sends a reaction as an SMS that quotes our text, or the start of it.
    for v_quotation in select core.our_quotations(p_text) loop
        p_text := replace(p_text, v_quotation, '“…”');
    end loop;

    -- A pasted text runs from its first words to the end of its notice.
    loop
        select min(nullif(strpos(p_text, e.phrase), 0)) into v_notice_at from core.emergency_phrases as e;
        exit when v_notice_at is null;
        v_start := core.start_of_our_text(left(p_text, v_notice_at));
        exit when v_start is null;
        p_text := left(p_text, v_start - 1) || regexp_replace(substr(p_text, v_notice_at), '^[^.\u0964\n]*.?', '…');
    end loop;

    return btrim(core.without_our_texts(core.without_links(p_text)), e' \t\r\n');
end
$$;

comment on function core.own_words(text) is
'Returns a reply without our own text, whose words are not the sender''s, and without private links. “…” stands in '
'the place of a quotation.';
grant execute on function core.own_words(text) to saferoute_tasks;
