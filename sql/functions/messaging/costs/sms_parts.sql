create or replace function core.sms_parts(p_text text) returns integer
language sql immutable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select case when s.size <= s.alone then 1 else (s.size + s.joined - 1) / s.joined end
from (
    select
        -- Some characters count twice: those of the extension table in a GSM 03.38 text, and those beyond 16 bits, such
        -- as emoji, in a UCS-2 text.
        length(p_text) + regexp_count(p_text, case when g.is_gsm then '[\f^{}\\\[~\]|€]' else '[\U00010000-\U0010ffff]' end) as size,
        case when g.is_gsm then 160 else 70 end as alone,
        case when g.is_gsm then 153 else 67 end as joined
    from (select p_text ~ '^[ -_a-~\n\r\f£¥èéùìòÇØøÅåΔΦΓΛΩΠΨΣΘΞÆæßÉ¤¡ÄÖÑÜ§¿äöñüà€]*$' as is_gsm) as g
) as s
$$;
comment on function core.sms_parts(text) is
'Returns how many parts a provider bills for an SMS. A single character outside the GSM alphabet forces the whole text into the UCS-2 encoding, which fits fewer characters into a part.';
grant execute on function core.sms_parts(text) to saferoute_api, saferoute_auth, saferoute_tasks;
