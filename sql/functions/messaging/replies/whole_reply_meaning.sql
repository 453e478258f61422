create or replace function core.whole_reply_meaning(p_text text, p_sender text, p_name text) returns text
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_meanings text[];
    v_is_plain boolean;
    v_has_stray_yes boolean;
begin
    if length(p_text) > 320 then
        return null;
    end if;
    v_meanings := array(select c.meaning from core.reply_clauses(p_text, p_sender, p_name) as c);
    -- Quotation marks, an ellipsis or any face but a smile can take the words back.
    v_is_plain := regexp_replace(p_text, '[:;]-?[)D]|\w: ', '', 'g') !~ '["“”…():_*~/]|\.\.|-\.-';
    -- A yes must come first, and once. "Perdón si" begins a condition, and "ja, ja" is laughter.
    v_has_stray_yes := 'yes' = any(v_meanings[2:]) or v_meanings[1] = 'yes' and (
        select max(lower(p.span)) < max(upper(p.span)) filter (where lower(p.span) = 1)
        from core.phrases_in(p_text, p_sender, p_name) as p
        where p.meaning = 'yes'
    ) is not true;
    return (
        select r.meaning from core.reply_readings as r
        where r.meaning = any(v_meanings) and v_meanings <@ (r.allows || array[r.meaning, 'filler'])
            and (r.meaning not in ('yes', 'arrived', 'home', 'safe') or v_is_plain and not v_has_stray_yes)
    );
end
$$;

comment on function core.whole_reply_meaning(text, text, text) is
'Returns the meaning of a reply that consists of listed sentences which agree with each other, and otherwise null.';
grant execute on function core.whole_reply_meaning(text, text, text) to saferoute_tasks;
