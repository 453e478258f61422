create or replace function core.without_our_texts(p_text text) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- People also write "Thank you." or "Are you OK?", so one short sentence does not make a text ours.
    v_least constant integer := 25;
    v_ours record;
begin
    while length(p_text) >= v_least loop
        select
            b.start,
            greatest(
                max(f.at + length(p.piece)),
                case when strpos(t.body, '{link}') > 0 then b.start + strpos(w.span, '…') end
            ) as stop
        into v_ours
        from (
            select distinct v.body, v.is_whole from core.our_sms_texts() as m
            -- A text may lack our name, or have one that we no longer use, or spell it without its accents.
            cross join lateral (
                values (m.body, true), (ltrim(substr(m.body, strpos(m.body, '}') + 1), e' ,.\n'), false)
            ) as v (body, is_whole)
            where v.body <> '' and not starts_with(v.body, '{')
                and strpos(p_text, split_part(left(v.body, 11), '{', 1)) > 0
        ) as t
        cross join strpos(p_text, split_part(left(t.body, 11), '{', 1)) as b (start)
        cross join regexp_split_to_table(t.body, '\s*\{\w+\}[\s.,]*|[.?\u0964]\s+|[.\u0964]$|\n')
        with ordinality as p (piece, n)
        -- Names, advice and quoted words make a text longer than its template.
        cross join substr(p_text, b.start, length(t.body) + 400) as w (span)
        cross join lateral (select b.start - 1 + nullif(strpos(w.span, p.piece), 0)) as f (at)
        where length(p.piece) > 6 or p.n = 1
        group by t.body, t.is_whole, b.start, w.span
        having min(f.at) = b.start and sum(length(p.piece)) filter (where f.at is not null) >= v_least
            -- Without our name, one sentence may be the sender's own, unless one of our links follows it.
            and (t.is_whole or count(f.at) > 1 or strpos(t.body, '{link}') > 0 and w.span ~ '\n…')
        order by b.start, sum(length(p.piece)) filter (where f.at is not null) desc
        limit 1;
        exit when not found;
        p_text := left(p_text, v_ours.start - 1) || '…'
            || regexp_replace(substr(p_text, v_ours.stop), '^[.?\u0964]', '');
        p_text := regexp_replace(p_text, '["“„«‘][\s\u00a0\u202f]*…[\s\u00a0\u202f]*["“”»’]', '“…”');
    end loop;
    return p_text;
end
$$;

comment on function core.without_our_texts(text) is
'Replaces each of our own SMS that a reply quotes or pastes by an ellipsis. It recognises them by the sentences of '
'their templates. Private links must have become an ellipsis already.';
grant execute on function core.without_our_texts(text) to saferoute_tasks;
