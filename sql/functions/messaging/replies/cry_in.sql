create or replace function core.cry_in(p_text text, p_sender text, p_name text) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
set jit = off
as $$
declare
    -- A damaged character (U+FFFD) beside a word must not hide a cry.
    v_text constant text := replace(p_text, U&'\fffd', ' ');
    v_length constant integer := regexp_count(core.reply_words(v_text), ' ');
    v_found record;
begin
    with phrases as (
        select
            p.*,
            max(upper(p.span)) filter (where p.meaning not in ('help', 'own_help')) over (
                order by lower(p.span) asc, upper(p.span) desc groups between unbounded preceding and 1 preceding
            ) as covered_until
        from core.phrases_in(v_text, p_sender, p_name) as p
    ),

    -- "Help" is no cry within "I don't need help".
    meant as (select p.* from phrases as p where coalesce(p.covered_until < upper(p.span), true))

    select
        bool_or(m.meaning in ('help', 'own_help')) as has_cry,
        max(upper(m.span) - lower(m.span)) filter (where m.meaning = 'own_help') as own_words,
        count(distinct n) filter (where m.meaning in ('own_help', 'plea', 'filler')) = v_length as says_no_more,
        -- Two words, such as "no answer", count only at the start, unless they are also a cry, as NOT SAFE is.
        bool_or(m.meaning = 'missing' and (
            upper(m.span) - lower(m.span) >= 3 - (lower(m.span) = 1)::integer
            or m.span in (select c.span from meant as c where c.meaning = 'help')
        )) as is_missing
    into v_found
    from meant as m, generate_series(lower(m.span), upper(m.span) - 1) as n;

    return case
        when p_sender = 'walker' and (v_found.own_words > 1 or v_found.own_words = 1 and v_found.says_no_more)
            then 'own_help'
        when v_found.is_missing then 'missing'
        when v_found.has_cry then 'help'
    end;
end
$$;

comment on function core.cry_in(text, text, text) is
'Returns help if a reply has a cry for help anywhere, own_help if that can only be a walker''s own, missing if a '
'contact says anywhere that she has not been found, and otherwise null.';
grant execute on function core.cry_in(text, text, text) to saferoute_tasks;
