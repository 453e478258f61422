create or replace function core.typed_address(p_query text) returns text
language plpgsql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_flat constant text := 'flat|apt|apartment|unit|suite|ste|room|floor|apartamento|apto|piso|depto|dpto|appartement|appt'
        '|wohnung|whg|квартира|кв|офис|подъезд|этаж|फ्लैट';
    -- A Chinese character that can be part of the name of a province, a city or a district.
    v_han constant text := '(?:(?![省市縣县區区鎮镇鄉乡路街])[\u3400-\u9fff])';
    v_text text := translate(lower(normalize(replace(p_query, '½', ' 1/2'), nfkc)), E'،、;\n‐–—−⁄', ',,,,----/');
begin
    v_text := regexp_replace(v_text, format(
        '(?<![^\s,])(?:(?:%s)(?:[.\s#]*(?:no\.? ?)?[a-z]?[0-9]+[a-z]?|\.? [a-z])|(?:[0-9]+(?:st|nd|rd|th)|ground|first|second|third) floor'
        '|[0-9]+(?:er|e|ème) étage)(?![^\s,/-])[\s,/-]*|(?<=[號号])\s*[0-9]+[樓楼室栋棟幢单單f].*'
        -- Also drop the zeros before a short number.
        '|(?<![^\s,.#])0{1,2}(?=[1-9][0-9]?\M)', v_flat), '', 'g');
    if v_text ~ '[0-9]' then
        v_text := ltrim(core.without_number_words(v_text));
        -- Separate the number from the street in "hauptstr12".
        v_text := regexp_replace(v_text, '(?<=[a-zß]{4}|[로길동])(?=[0-9]+[a-z]?(?:[\s,-]|$))', ' ');
    end if;
    if v_text like any(array['%,%', '#%', '_/%']) then
        -- The first number that is not in the street's name counts as the house. So move a number that precedes another to
        -- the end: it is a flat in "2, 14 High Street", but the house in "42, 100 Feet Road".
        v_text := regexp_replace(
            v_text, '^(#[0-9]+[a-z]?[\s,][\s,-]*|[0-9]+[a-z]?, *|[0-9]/[0-9][, ] *|block \w+, *)(#?[0-9]+[a-z]?,? .*)$', '\2, \1');
    end if;
    if v_text like '%ch_me%' then
        v_text := regexp_replace(v_text, '([0-9])[ -]?ch[oō]me[ -]*', '\1chome ');
    end if;
    if octet_length(v_text) > length(v_text) and v_text ~ '[а-я\u3040-\u9fff]' then
        v_text := coalesce(core.block_address(v_text), core.han_numbers(v_text, '[號号]$'));
        -- Russian and Chinese addresses begin with the region. Move the city to the end, where it is optional.
        v_text := regexp_replace(
            v_text, '^(?:[^,]*,)*\s*(?:г\.|г |город )?([^,]+),([^,]*(?<![а-я])(?:улица|ул|проспект|просп|пр-т|переулок|пер|шоссе|бульвар|набережная|площадь)(?![а-я]).*)$',
            '\2, \1');
        v_text := regexp_replace(v_text, format(
            '^[0-9\s]*(?:中国|[台臺]灣)?(?:%1$s{2,3}省)?(%1$s{2,3}[市縣县])?\s*(?:%1$s{1,3}[區区鎮镇鄉乡市])?\s*(?:%1$s{2}里(?:[0-9]+鄰)?)?'
            '([\u3400-\u9fff]{2,}[路街道巷].*)$', v_han), '\2, \1');
        v_text := regexp_replace(v_text, '(?<=[0-9])(?:[號号]?)之(?=[0-9])', '-', 'g');
        -- Write "дом 34, корпус 1" as the map does: "34к1".
        v_text := regexp_replace(v_text, '(?<![а-я])(?:дом|д)[.\s]*(?=[0-9])', '', 'g');
        v_text := regexp_replace(v_text, '(?<=[0-9])[\s,]*(?:(к)(?:орпус|орп)?|(с)(?:троение|тр)?)[.\s]*(?=[0-9])', '\1\2', 'g');
    end if;
    return btrim(replace(v_text, '#', ' '), ', ');
end
$$;

comment on function core.typed_address(text) is
'Rewrites a query as the address of a house, in lower case. It drops the flat, the floor and words such as "no.", and puts Russian, Chinese and Japanese addresses in the order street, number, city. Other text keeps its words.';
grant execute on function core.typed_address(text) to saferoute_api;
