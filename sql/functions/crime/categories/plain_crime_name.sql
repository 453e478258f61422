create or replace function core.plain_crime_name(p_name text) returns text
language plpgsql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_name text := replace(regexp_replace(lower(normalize(p_name, nfkd)), '[\u0300-\u036f\u093c\u200c\u200d]', '', 'g'), 'ß', 'ss');
begin
    -- Expand C/V and S/V, which Mexico City writes for "with violence" and "without violence".
    v_name := regexp_replace(regexp_replace(v_name, '\mc/v\M', 'con violencia'), '\ms/v\M', 'sin violencia');
    v_name := regexp_replace(v_name, '\mm[./ -]+v\M', 'mv', 'g'); -- M/V and M.V. stand for "motor vehicle".
    v_name := regexp_replace(v_name, '(\mmv|auto|vehicle)theft', ' \1 theft', 'g');
    -- Replace "violación" with "breach" if its object is not a person, so that "violación de domicilio" (trespass) is
    -- not classed as rape.
    v_name := regexp_replace(
        v_name, '\mviolac(ion|iones|ao) (de|del|a|al|da|do|das|dos|ao) (?!(una? |uma? )?(menor|persona|pessoa|mujer|mulher|nin[oa]|crianca|mayor))',
        'breach ', 'g');
    -- Drop the Portuguese "no" (in the) from "no interior", so that it is not read as a negation below.
    v_name := replace(v_name, ' no interior ', ' interior ');
    -- Split German compounds such as "Fahrraddiebstahl". The longest match wins, so "Selbstmord" stays whole.
    v_name := regexp_replace(
        v_name,
        '((taschen|laden)?diebstahl|einbruch|koe?rperverletzung|(selbst)?mord(?=\M|versuch)|totschlag|(selbst)?totung|vergewaltigung'
        '|(menschen)?raub(?=\M|ue?berf|delikt|mord|tat)|brandstiftung|sachbeschae?digung|betrug|fae?lschung|rauschgift'
        '|betae?ubungsmittel|drogen|waffen|messer(?=angriff)|sexual(?=delikt|straftat)|suizid)',
        ' \1 ', 'g');
    -- Any kind of "Unfall" is an accident. The compound stays, because "Verkehrsunfall" also says "traffic".
    v_name := regexp_replace(v_name, '(\wunfall)e?\M', '\1 unfall', 'g');
    -- Drop the count of convictions, so that "4th degree, 1st or 2nd offense" is not read as the first degree.
    v_name := regexp_replace(
        v_name, '\m(1st|2nd|first|second)([^[:alnum:]]+(2nd|3rd|second|third|subsequent|or|and))*[^[:alnum:]]+(offen[cs]e|off|conviction|violation|count|time)s?\M',
        '', 'g');
    v_name := regexp_replace(v_name, '\mother th[ae]n\M', 'not', 'g');
    -- Join negations such as "non-aggravated" and "no weapon" into one word, or they would match their opposite.
    return regexp_replace(
        v_name, '\m(non|not|no|without|except|excpt|excluding|excl|sin|sem|sans|ohne|excepto|exceto|sauf|hors)[^[:alnum:]]+(?=[[:alpha:]])',
        '\1', 'g');
end
$$;

comment on function core.plain_crime_name(text) is
'Returns a crime name in lower case and without accents, with German compounds split and negations joined to the word that they negate.';
