create or replace function core.base_layers() returns json
language sql stable parallel safe security invoker
as $$
select json_agg(json_build_object(
    'id', l.layer, 'description', l.description, 'fields', json_build_object('kind', l.kinds, 'name', 'The name, if there is one.')
))
from (
    values
    ('water', 'The sea, lakes and rivers, as areas and lines.', 'sea, water, river, canal or stream.'),
    ('parks', 'Parks, woods and other green areas.', 'park, wood, cemetery or grass.'),
    ('buildings', 'Outlines of buildings.', 'building.'),
    ('railways', 'Tracks above ground.', 'rail, light_rail, subway, tram, narrow_gauge, monorail or funicular.'),
    ('stations', 'Stations and stops, as points.', 'station, halt, subway_entrance, tram_stop, bus_station or ferry_terminal.'),
    ('place_names', 'Points for labels.', 'city, town, suburb, neighbourhood, park, square, hospital, police and others.')
) as l (layer, description, kinds)
$$;

comment on function core.base_layers() is
'Returns the layers of the base map''s tiles, as the vector_layers of its TileJSON. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.base_layers() to saferoute_api;
