create or replace function core.linked_position(p_link text) returns text
language plpgsql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_link constant text := regexp_replace(regexp_replace(lower(p_link), '%2c', ',', 'g'), '%20|%2b|\+', '', 'g');
    -- The centre of the view is not the place that a search or a route is about.
    v_is_about_a_place constant boolean := v_link ~ '/dir/|/directions|/search/|[?&](daddr|destination|query)=' or v_link ~ '[?&]sll=' and v_link ~ '[?&]q=';
    v_pattern text;
    v_found text[];
begin
    -- A marker comes before the centre of the map, because a link often has both.
    foreach v_pattern in array array[
        '[?&]mlat=N&mlon=N', '!3dN!4dN', '[?&](?:q|query|daddr|destination|coordinate|pin|pt)=(?:loc:)?N,N', '/(?:place|search)/N,N',
        '/dir/[^@?]*/N,N/?(?:$|[@?])', '[?&]route=[^&#]*(?:;|%3b)N,N(?:$|[&#])', '[?&]lat=N&(?:lon|lng)=N'
    ] || case when not v_is_about_a_place then array[
        '[?&]s?ll=N,N', '[?&]cp=N(?:~|%7e)N', '/@N,N', '[#&](?:map=)?[0-9.]+/N/N', 'geo:N,N'
    ] end loop
        v_found := regexp_match(v_link, replace(v_pattern, 'N', '(-?[0-9]{1,3}\.[0-9]{1,17})'));
        continue when v_found is null;
        -- Yandex writes the longitude first.
        return format(case when v_link ~ '//(www\.|maps\.)?yandex\.' then '%2$sN %1$sE' else '%sN %sE' end, v_found[1], v_found[2]);
    end loop;
    return null;
end
$$;

comment on function core.linked_position(text) is
'Returns the position in a geo: URI or in a link to a web map, as text such as "53.0015N -2.5955E". Returns null if the link has none, as with a shortened link.';
grant execute on function core.linked_position(text) to saferoute_api;
