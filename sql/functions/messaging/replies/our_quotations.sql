create or replace function core.our_quotations(p_text text) returns setof text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    -- People also write "Thank you." or "Are you OK?", so one short sentence does not make a text ours.
    v_least constant integer := 24;
    v_quotations constant text[] := array(select q from core.quotations_in(p_text) as q where length(q) >= 12);
begin
    if v_quotations = '{}' then
        return;
    end if;
    return query
    with quotations as materialized (
        select q.quotation, q.n, core.bare_letters(q.quotation) as bare, q.quotation ~ '(…|\.\.\.)\W*$' as is_cut
        from unnest(v_quotations) with ordinality as q (quotation, n)
    ),

    -- The pieces are the sentences of a template, split at its placeholders. The first is usually our name.
    pieces as materialized (
        select t.id, t.has_name_first, p.piece, row_number() over (partition by t.id order by p.n) as place
        from (
            select row_number() over () as id, m.body, starts_with(m.body, '{') as has_name_first
            from core.our_sms_texts() as m
        ) as t
        cross join string_to_table(
            replace(replace(replace(replace(t.body, '{', e'\n{'), '}', e'}\n'), '. ', e'.\n'), ': ', e':\n'), e'\n'
        ) with ordinality as p (piece, n)
        where length(p.piece) > 2 and not starts_with(p.piece, '{')
    ),

    bare_pieces as materialized (
        select d.piece, core.bare_letters(d.piece) as bare from (select distinct p.piece from pieces as p) as d
    ),

    found_pieces as materialized (
        select q.n, b.piece, length(b.bare) as size, starts_with(q.bare, b.bare) as is_start, q.is_cut
        from quotations as q
        inner join bare_pieces as b
            on strpos(q.bare, b.bare) > 0
                or q.is_cut and length(q.bare) >= 12 and starts_with(b.bare, rtrim(q.bare, '.'))
        where length(b.bare) > 1
    ),

    recognised as (
        select f.n
        from found_pieces as f
        inner join pieces as p on f.piece = p.piece
        group by f.n, p.id
        having
            -- It has much of one template, perhaps under a name that we no longer have.
            min(p.place) <= 2 and sum(f.size) >= v_least
            -- It begins with our name, and that is long, or our sentence follows, or the phone has cut it off.
            or bool_or(p.place = 1 and f.is_start and not p.has_name_first)
            and bool_or(f.is_cut or p.place = 2 and f.size >= 8 or p.place = 1 and f.size > 8 and f.piece like '%:')
            -- A template without our name begins with hers, of which we know nothing.
            or bool_or(p.place = 1 and f.is_cut and f.size >= 12 and (p.has_name_first or not f.is_start))
    )

    select q.quotation
    from quotations as q
    where q.n in (select r.n from recognised as r)
        or exists (select from core.emergency_phrases as e where strpos(q.quotation, e.phrase) > 0)
    order by q.n;
end
$$;

comment on function core.our_quotations(text) is
'Returns the quotations in a reply that are one of our SMS, or the start of one, inner ones first. It knows them only '
'by core.our_sms_texts, so an operator may change our name and our words.';
grant execute on function core.our_quotations(text) to saferoute_tasks;
