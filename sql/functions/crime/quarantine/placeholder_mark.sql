create or replace function core.placeholder_mark(p_heading text, p_value text) returns text
language plpgsql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_heading constant text := array_to_string(core.plain_words(p_heading), ' ');
    v_value constant text := array_to_string(core.plain_words(p_value), ' ');
    v_position constant text := '(\w*[ck]oord|geo ?[ck]od|geo ?ref|geo ?loc|gps|\mposi[tcz]|xy\M|lat ?lon)\w*';
    v_place constant text := '(' || v_position || '|(loca[tl]|ubica|address|direccion|endereco|adres|tatort)\w*)';
    v_lack constant text :=
        '\m(no|not|non|without|missing|sin|sem|nao|sans|pas de|ohne|keine?|nicht|senza|geen|niet|zonder) ';
    v_unknown constant text := '(unknown|missing|fail|withheld|desconoc|desconhec|inconnu|unbekannt|sconosc|onbekend)';
    v_invented constant text :=
        '(default|placeholder|dummy|fallback|forced|imput|for[zc]ad|defecto|padrao|defaut|ficti|ersatz|platzhalter)';
    v_centre constant text := '(centroid|zentroid|mittelpunkt|schwerpunkt|bar[iy]centr|middelpunt)';
    v_area constant text :=
        '(station|precinct|police|distri|city|town|county|suburb|neighbo|locality|\mward|\mbeat|division|comisaria'
        '|barrio|colonia|municip|comm?un[ae]|ciudad|delegacia|esquadra|bairro|cidade|commissariat|quartier|ville'
        '|arrondissement|wache|dienststelle|revier|bezirk|stadt|ortsteil|gemeinde|questura|bureau|wijk|buurt)';
    v_quality constant text :=
        '(accura|precis|exact|exat|ap+rox|quali|calidad|genau|match|mapped|located|estimat|mask|nauwkeurig'
        '|(geo|loc|' || v_place || ') ?(source|method|status|level|flag|known)|geo ?type)';
    v_verdict constant text :=
        '^(y|yes|n|no|t|true|f|false|0|1|u|s|si|sim|nao|oui|non|ja|nein|nee|none|low|poor|baja|baixa|faible)$'
        '|ap+rox|estim|inexa|imprec|ungenau|unmatch|cent(er|re|ro)|\m(area|zone|zip|post)';
begin
    return case
        when v_heading ~ 'victim|vitima|suspect|offender|resid|\mhome|domicil|wohn|\m(date|time|fecha|hora)' then null
        -- The centre of a block or a parcel is exact enough for a street.
        when v_value ~ 'block|parcel|street|segment|intersect|building|roof|cuadra|manzana|quadra|logradouro' then null
        when v_value ~ v_centre and v_value ~ v_area then 'certain'
        when v_value ~ format('%1$s\w* %2$s|%2$s (por |par )?%1$s', v_invented, v_position) then 'certain'
        when v_value ~ (v_lack || '(geo ?)?[ck]oord(inate|enada|onnee)') then 'certain'
        when v_value ~ (v_centre || '|placeholder|ungeo|' || v_lack || '(exact |valid )?' || v_place) then 'possible'
        when v_value ~ v_place and v_value ~ concat_ws('|', v_unknown, v_invented, '\mnot |ap+rox') then 'possible'
        when v_value ~ v_invented and v_value ~ v_area then 'possible'
        when v_value ~ v_position and v_value ~ v_area then 'possible'
        when v_heading !~ concat_ws('|', v_position, v_quality, v_centre, v_invented) then null
        -- "Town centre" under "geocoded district" is the name of a real place.
        when v_heading ~ (v_area || '|area|zone|name') and length(v_value) > 5 then null
        when v_value ~ concat_ws('|', v_area, v_lack, v_unknown, v_invented, v_verdict) then 'grade'
    end;
end
$$;

comment on function core.placeholder_mark(text, text) is
'Returns "certain" if a value of a crime file says that its row''s position is a placeholder, as "district centroid" '
'does. Returns "possible" if it may also describe a usable position, as "centroid" does. Returns "grade" if '
'that holds only in a column that grades positions, as for "station". Otherwise it returns null. '
'The words are model-labelled.';
