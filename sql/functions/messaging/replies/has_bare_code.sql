create or replace function core.has_bare_code(p_text text, p_numbers core.possible_code[]) returns boolean
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    c_words_for_a_code constant text :=
        '(?i)\m(code|pin|c[oó]digo|cancel(ar|a)?|annuler?|abbrechen|abbruch)\M:?|कोड|रद्द';
    v_rest text;
begin
    if p_numbers = '{}' then
        return false;
    end if;
    v_rest := translate(core.masked(p_text, p_numbers), '*0123456789?"', '');
    v_rest := regexp_replace(v_rest, c_words_for_a_code, '', 'g');
    return exists (
        select from unnest('{walker,contact}'::text[]) as s (sender)
        where core.is_good_news(core.whole_reply_meaning('ok ' || v_rest, s.sender, null))
    );
end
$$;

comment on function core.has_bare_code(text, core.possible_code[]) is
'Returns whether the core.free_numbers of a reply stand alone, beside good news, or beside a word such as '
'"code" or "cancel". They are then meant as a code, even if it is mistyped.';
grant execute on function core.has_bare_code(text, core.possible_code[]) to saferoute_tasks;
