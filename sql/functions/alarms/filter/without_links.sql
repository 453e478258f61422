create or replace function core.without_links(p_text text) returns text
language plpgsql stable parallel safe security invoker
as $$
declare
    -- This is one of our links, even if it is cut short, or a whole token. A map's link may have long words too.
    -- A link that a mail gateway has percent-encoded still opens.
    c_private_link constant text := '(https?://\S*)?(/|%(25)*2[Ff])(alert|check-in|watch|contact|safety)'
        '((\?|%(25)*3[Ff])home)?(#|%(25)*23)[\w-]{20,}'
        '|(https?://\S*#|(?<![^\s("“#]))[\w-]{43}(?![\w-])';
    c_token_length constant integer := 43;
    c_most_gaps constant integer := 4;
    -- A mail program that breaks a line may also end it with =, or begin the next with >.
    c_gap constant text := '[\s=>\u00AD\u200B]';
    v_tokens text[] := '{}';
    v_token text;
    v_written text;
begin
    -- A token with that many gaps still has a piece of nine characters. Most texts have none, and need no search.
    if p_text !~ '[\w-]{9}' or length(p_text) < 20 then
        return p_text;
    end if;
    -- A token in an unusual form, or one that is split, is known only by looking it up. We join it first, because
    -- c_private_link would take its first piece for a link that is cut short, and leave the rest.
    for v_token, v_written in
        select w.token, substr(p_text, w.first_at::integer, (w.last_at - w.first_at + 1)::integer)
        from (
            select
                s.nth as first_at, max(s.nth) over ahead as last_at, string_agg(s.sign, '') over ahead as token,
                sum(s.is_after_gap::integer) over ahead - s.is_after_gap::integer as gaps
            from (
                select t.sign, t.nth, t.nth - lag(t.nth, 1, t.nth) over (order by t.nth) > 1 as is_after_gap
                from string_to_table(p_text, null) with ordinality as t (sign, nth)
                where t.sign !~ c_gap
            ) as s
            window ahead as (order by s.nth rows between current row and c_token_length - 1 following)
        ) as w
        where regexp_replace(p_text, c_gap, '', 'g') ~ '[\w-]{43}' and case
            when w.gaps <= c_most_gaps and w.token ~ '^[A-Za-z0-9_-]{43}$' then ops.is_link_token(w.token)
        end
    loop
        p_text := replace(p_text, v_written, v_token);
        v_tokens := v_tokens || v_token;
    end loop;
    p_text := regexp_replace(p_text, c_private_link, '…', 'g');
    foreach v_token in array v_tokens loop
        p_text := replace(p_text, v_token, '…');
    end loop;
    return p_text;
end
$$;

comment on function core.without_links(text) is
'Returns a text with … in place of each of our private links. The caller must have limited its length.';
grant execute on function core.without_links(text) to saferoute_api, saferoute_tasks;
