create or replace function core.month_number(p_name text) returns integer
language sql immutable parallel safe security invoker
as $$
select case
    when p_name in ('jan', 'january', 'januar', 'jän', 'jänner', 'januari', 'janv', 'janvier', 'ene', 'enero', 'gen', 'gennaio', 'janeiro') then 1
    when p_name in ('feb', 'february', 'februar', 'februari', 'fév', 'févr', 'février', 'febrero', 'febbraio', 'fev', 'fevereiro') then 2
    when p_name in ('mar', 'march', 'mär', 'märz', 'mrz', 'maart', 'mrt', 'mars', 'marzo', 'março') then 3
    when p_name in ('apr', 'april', 'avr', 'avril', 'abr', 'abril', 'aprile') then 4
    when p_name in ('may', 'mai', 'mei', 'mayo', 'mag', 'maggio', 'maio') then 5
    when p_name in ('jun', 'june', 'juni', 'juin', 'junio', 'giu', 'giugno', 'junho') then 6
    when p_name in ('jul', 'july', 'juli', 'juil', 'juillet', 'julio', 'lug', 'luglio', 'julho') then 7
    when p_name in ('aug', 'august', 'augustus', 'aoû', 'août', 'ago', 'agosto') then 8
    when p_name in ('sep', 'sept', 'september', 'septembre', 'septiembre', 'set', 'settembre', 'setembro') then 9
    when p_name in ('oct', 'october', 'okt', 'oktober', 'octobre', 'octubre', 'ott', 'ottobre', 'out', 'outubro') then 10
    when p_name in ('nov', 'november', 'novembre', 'noviembre', 'novembro') then 11
    when p_name in ('dec', 'december', 'dez', 'dezember', 'déc', 'décembre', 'dic', 'diciembre', 'dicembre', 'dezembro') then 12
end
$$;

comment on function core.month_number(text) is
'Returns 1 to 12 for a lower-case month name or its abbreviation in English, German, Dutch, French, Spanish, Italian or Portuguese, and null for other words. The function sets no search_path, so that PostgreSQL can inline it.';
