create or replace function api.place_at(lon float8, lat float8, language text default 'en', "precision" text default 'exact')
returns json
language sql stable parallel safe security definer
set search_path = core, public, pg_temp
as $$
select core.checked_place_at(core.position(place_at.lon, place_at.lat), place_at.language, coalesce(place_at."precision", 'exact'))
$$;

comment on function api.place_at(float8, float8, text, text) is
'Describe a position in words, such as "Monroe Street NW near 13th Street, Washington", with the country and the local emergency number. `language` is en, es, fr, de, pt or hi, and any other value gets English. For a position from a coarse share link, pass its `precision` (street or area), so that the description is no more precise than the position.';
alter function api.place_at(float8, float8, text, text) owner to saferoute_api;
grant execute on function api.place_at(float8, float8, text, text) to web_anon, authenticated, integrator, web_operator;
