create or replace function core.may_describe_crime(p_heading text) returns boolean
language sql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
select h.words ~ 'typ|tipo|desc|categ|premis|offen|violen' or h.words !~ all(array[
    -- The name of a street or a district, such as Homewood
    '(?x) addr | adres | direccion | endereco | logradouro | block | intersection | neighbo | district | precinct
    | cluster | lsoa | borough | county | stadtteil | bezirk | hausn | house\ ?n | पता | थाना | जिला
    | \m( street | road | calle | rua | rue | strasse | hood | ward | beat | city | town | community | barrio | colonia
        | bairro | quartier | commune | municipio | alcaldia | agency )\M',
    -- The sex of a person, where 1 is no yes
    '\m(sex[eo]?|genero)$'
])
from core.plain_crime_name(core.spaced_words(p_heading)) as h (words)
$$;

comment on function core.may_describe_crime(text) is
'Returns false for the heading of a column that is known to say nothing about the circumstances of a crime. The words '
'are model-labelled.';
