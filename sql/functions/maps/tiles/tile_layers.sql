create or replace function core.tile_layers() returns table (layer text, description text, fields json)
language sql stable parallel safe security invoker rows 5
as $$
values
(
    'streets', 'Streets that people may walk.',
    json_build_object(
        'kind', 'The OSM highway tag.', 'name', 'The name, if there is one.', 'lit', 'Whether it is lit, if OSM says.',
        'isolation', 'The share of its length that is isolated, in tenths up to 1. Missing if it is not isolated.',
        'sidewalk', 'True for a sidewalk that is mapped apart from its street. Missing otherwise.',
        'level', '-1 underground, 1 on a bridge or an upper floor. Missing on the ground.')
),
(
    'risk', 'Risk of streets at an hour of the week.',
    json_build_object(
        'risk', 'From 0 to 1. Missing if no source reports there: that is unknown, not 0.', 'kind', 'The OSM highway tag.',
        'isolation', 'The share of its length that is isolated, in tenths up to 1. Missing if it is not isolated.',
        'sidewalk', 'True for a sidewalk that is mapped apart from its street. Missing otherwise.',
        'level', '-1 underground, 1 on a bridge or an upper floor. Missing on the ground.')
),
(
    'incidents', 'Crimes of the last 12 months of the data, counted in squares.',
    json_build_object(
        'incidents', 'How many there were in the square around the point.', 'street_violence', 'How many of them were street violence.')
),
('base', 'Water, parks, buildings, railways, stations and place names, in a layer each.', null),
(
    'local', 'Closed ways and help points from the city''s own layers.',
    json_build_object(
        'kind', 'closure or help_point.', 'name', 'The name, if there is one.',
        'starts_at', 'When a closure begins, in seconds since 1970. Missing if it has always applied.',
        'ends_at', 'When a closure ends, in seconds since 1970. Missing if no end is known.',
        'closed_hours', 'The hours in which a closure applies. Missing if it applies day and night.',
        'opening_hours', 'The hours of a help point, if they are known.')
)
$$;

comment on function core.tile_layers() is
'Returns the map''s layers with their fields. Each layer is a function of z, x and y in the schema tiles. core.base_layers lists the layers within base. The function sets no search_path, so that PostgreSQL can inline it.';
grant execute on function core.tile_layers() to saferoute_api;
