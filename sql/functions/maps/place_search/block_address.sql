create or replace function core.block_address(p_text text) returns text
language plpgsql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_letter constant text := '[々\u3040-\u30ff\u3400-\u9fff]';
    v_text text := core.han_numbers(p_text, '丁目|番(?![町丁])|[号號](?![\u3400-\u9fff])');
    v_parts text[];
begin
    v_text := regexp_replace(v_text, '^(?:日本国?)?[〒,\s]*(?:[0-9]{3}-?[0-9]{4})?\s*', '');
    v_text := regexp_replace(v_text, '(?<=[0-9])(?:番地?の?|[のー])\s*(?=[0-9])', '-', 'g');
    -- Of three numbers, the first is that of the neighbourhood (chome), unless the last is long, as that of a room is.
    v_text := regexp_replace(v_text, '^([^0-9]+)([0-9]{1,2})-(?=[0-9]+-[0-9]{1,2}(?![0-9]))', '\1\2丁目');
    -- A Chinese address has a word for "street" before its number.
    if p_text ~ '[路街道巷弄段]\s*[0-9]' or v_text !~ '丁目|[0-9](?:番|-[0-9])' then
        return null;
    end if;
    v_parts := regexp_match(v_text, format(
        '^(?:東京都|北海道|%1$s{2,3}[府県])?\s*(?:%1$s{1,4}郡%1$s{1,4}[町村])?(%1$s{1,6}市)?\s*(%1$s{1,4}区)?\s*'
        '(%1$s+(?:[0-9]+条%1$s*)?\s*(?:[0-9]+丁目)?)[\s,-]*([0-9]+(?:-[0-9]+)?)(?![0-9丁条])', v_letter));
    return v_parts[3] || ' ' || v_parts[4] || ', ' || concat(v_parts[1], v_parts[2]);
end
$$;

comment on function core.block_address(text) is
'Rewrites a Japanese address as neighbourhood, block and house, city: "若葉3丁目 8-5, 青山市". It drops the postcode, '
'the prefecture, the building and the room. Returns null for any other text.';
grant execute on function core.block_address(text) to saferoute_api;
