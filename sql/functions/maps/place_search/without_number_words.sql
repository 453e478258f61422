create or replace function core.without_number_words(p_text text) returns text
language plpgsql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_house constant text := 'house|hse|door|plot|building|bldg|premises|holding|villa|casa|haus|maison|porta|civico'
        '|будинок|буд|मकान|प्लॉट|বাড়ি|منزل|مبنى|عمارة|بناية|پلاک|nhà|บ้าน';
    -- Unicode normalisation has turned "№" and "nº" into "no".
    v_number constant text := 'n\.?[o°]s?|nr|nro|n[uú]m|n[uú]m[eé]ro|number|nummer|nomor|[čc]\.? ?[po]|č|číslo|br|broj'
        '|αρ|αριθμός|номер|नंबर|नं|संख्या|নং|رقم|شماره|מספר|מס|số|เลขที่';
begin
    return regexp_replace(p_text, format(
        '(?<![^\s,.(])(?:(?:(?:%1$s|[hd])[.\s]*)?(?:%2$s))[.:#\s-]*(?=(?:[a-z]-)?[0-9])'
        -- At the end of a name, as in "Rua da Porta 5", a word for "house" belongs to the name.
        '|(?:^|(?<=[,0-9])\s*)(?:%1$s|blk)[.:#\s-]*(?=[0-9])'
        -- "N." is "north" in "100 N. 12 St".
        '|\mn\. ?(?=[0-9]+[/a-z]{0,2}(?:,|$))|(?<=[0-9]) ?번지', v_house, v_number), ' #', 'g');
end
$$;

comment on function core.without_number_words(text) is
'Replaces the words that announce a house number in a lower-case query, such as "no." and "house", with "#".';
grant execute on function core.without_number_words(text) to saferoute_api;
