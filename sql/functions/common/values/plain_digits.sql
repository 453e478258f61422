create or replace function core.plain_digits(p_text text) returns text
language sql immutable strict parallel safe security invoker
set search_path = pg_catalog, pg_temp
as $$
select translate(
    p_text,
    '０１２３４５６７８９٠١٢٣٤٥٦٧٨٩۰۱۲۳۴۵۶۷۸۹०१२३४५६७८९০১২৩৪৫৬৭৮৯੦੧੨੩੪੫੬੭੮੯૦૧૨૩૪૫૬૭૮૯୦୧୨୩୪୫୬୭୮୯'
    '௦௧௨௩௪௫௬௭௮௯౦౧౨౩౪౫౬౭౮౯೦೧೨೩೪೫೬೭೮೯൦൧൨൩൪൫൬൭൮൯๐๑๒๓๔๕๖๗๘๙໐໑໒໓໔໕໖໗໘໙၀၁၂၃၄၅၆၇၈၉០១២៣៤៥៦៧៨៩',
    repeat('0123456789', 16)
)
$$;

comment on function core.plain_digits(text) is
'Replaces the digits of other scripts, in which phones may write numbers, with the ASCII digits 0 to 9.';
grant execute on function core.plain_digits(text) to saferoute_api, saferoute_tasks;
