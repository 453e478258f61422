create or replace function core.possible_codes(p_text text, out codes core.possible_code[], out is_bare boolean)
returns record
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    -- Links, plus codes, three forms of coordinates, and phone numbers hold no code, so they use up no comparison.
    v_other constant text := '(?i)(?:\w://|geo:|\w\.[a-z]{2,}/)\S+|\w{4,8}\+\w{2,}'
        '|\m[0-9]{1,3}(?:[.,][0-9]{3,}|\.[0-9]+[,; ]+-?[0-9]{1,3}\.[0-9]{2,}|(?:\.[0-9]+)?°[0-9 .''"′″]*)'
        '|[0-9](?:[ -]?[0-9]){9,}';
    -- We search this copy, in which each character has the same place as in p_text.
    v_copy text := translate(p_text, '०१२३४५६७८९٠١٢٣٤٥٦٧٨٩０１２３４５６７８９', repeat('0123456789', 3));
begin
    codes := '{}';
    is_bare := false;
    if v_copy !~ '[0-9]' then
        return;
    end if;
    select string_agg(m.gap || repeat('%', length(m.found)), '' order by m.nth) into v_copy
    from core.matches_in(v_copy, v_other) as m;
    codes := array(
        select (m.span, d.digits)::core.possible_code
        from unnest(array['[0-9]+(?:[ .-][0-9]+)+', '[0-9]+']) with ordinality as f (pattern, nth)
        cross join core.matches_in(v_copy, f.pattern) as m
        cross join translate(m.found, ' .-', '') as d (digits)
        where length(d.digits) between 4 and 8
        order by f.nth, m.nth
    );
    is_bare := codes <> '{}' and exists (
        select from unnest('{walker,contact}'::text[]) as s (sender)
        where core.is_good_news(
            core.whole_reply_meaning('ok ' || translate(v_copy, '0123456789?"', ''), s.sender, null)
        )
    );
end
$$;

comment on function core.possible_codes(text) is
'Returns the numbers of a text that could be codes: first those in groups, such as "47 11", and then each run of '
'digits. is_bare says that they stand alone, or beside good news.';
grant execute on function core.possible_codes(text) to saferoute_tasks;
