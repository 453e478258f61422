create or replace function core.mailbox(p_text text) returns text
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- The local part may contain anything except control characters, spaces and the ASCII punctuation listed here.
    c_local constant text := '[^\u0001-\u0020"(),.:;<>@\[\\\]\u007f-\u00a0\u1680\u2000-\u200f\u2028-\u202f\u205f-\u206f'
        '\u3000\ue000-\uf8ff\ufeff\ufff0-\uffff]+';
    -- A domain may contain letters and digits, but no symbols.
    c_letter constant text := '[^\u0001-\u002f\u003a-\u0060\u007b-\u00b6\u00b8-\u00bf\u00d7\u00f7\u2000-\u2bff\u3000-\u3004'
        '\u3008-\u3020\ue000-\uf8ff\ufe00-\uffff\U0001f000-\U0001ffff]';
    c_label constant text := c_letter || '((' || c_letter || '|-)*' || c_letter || ')?';
    c_invisible constant text := '[\u00ad\u061c\u180e\u200b-\u200f\u202a-\u202e\u2060-\u2064\u2066-\u2069\ufeff]';
    v_text text;
    v_name text;
    v_domain text;
begin
    if length(p_text) > 300 then
        return null;
    end if;
    v_text := btrim(regexp_replace(p_text, c_invisible, '', 'g'), E' \t\r\n\u00a0');
    v_name := lower(normalize(substring(v_text from '^(.*)@'), nfc));
    v_domain := translate(lower(normalize(substring(v_text from '@([^@]*)$'), nfkc)), '。', '.');
    select
        case when bool_and(coalesce(length(l.label) <= 63, false)) then string_agg(l.label, '.' order by l.place) end
    into v_domain
    from (
        select
            d.place,
            case when d.label like 'xn--%' then core.decoded_label(d.label) else d.label end as label
        from string_to_table(v_domain, '.') with ordinality as d (label, place)
    ) as l;
    if length(v_name) <= 64 and length(v_name || '@' || v_domain) <= 254
        and v_name ~ ('^' || c_local || '(\.' || c_local || ')*$')
        and v_domain ~ ('^(' || c_label || '\.)+(?![0-9])' || c_letter || c_label || '$')
        and v_domain !~ '(^|\.)[^.]{2}--'
    then
        return v_name || '@' || v_domain;
    end if;
    return null;
end
$$;

comment on function core.mailbox(text) is
'Normalises an e-mail address to lower case with a Unicode domain, so that xn--mnchen-3ya.example becomes münchen.example. Returns null if the address is malformed. Sign-up applies the same rules in api/endpoints/accounts/addresses.py.';
grant execute on function core.mailbox(text) to saferoute_api;
