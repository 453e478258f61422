create or replace function core.tracker_links(p_url text, p_key text) returns jsonb
language sql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
-- With their default settings, the apps send nothing for minutes at a time, and nothing at all while the walker stands
-- still. A watch would take that for a walker who has gone silent, so these settings ask for a position at least every
-- 30 seconds.
with settings as (
    select
        'id=' || p_key || '&accuracy=high&distance=0&interval=30&stop_detection=false&buffer=true' as traccar,
        json_build_object(
            '_type', 'configuration', 'mode', 3, 'url', p_url, 'auth', true, 'username', 'walker', 'password', p_key,
            'deviceId', 'phone', 'tid', 'sr', 'monitoring', 2, 'locatorInterval', 30,
            -- With a higher value, an iPhone at rest repeats its last position with the old time, and looks silent.
            'locatorDisplacement', 0,
            'moveModeLocatorInterval', 15,
            -- The app must not discard a poor position, which is better than none.
            'ignoreInaccurateLocations', 0
        )::text as owntracks
)

select jsonb_build_object(
    'traccar', 'org.traccar.client://config?url=' || core.url_encoded(p_url) || '&' || s.traccar,
    'traccar_qr', p_url || '?' || s.traccar,
    'traccar_start', 'org.traccar.client://action/start',
    'traccar_stop', 'org.traccar.client://action/stop',
    'owntracks',
    'owntracks:///config?inline=' || core.url_encoded(replace(encode(convert_to(s.owntracks, 'UTF8'), 'base64'), E'\n', '')),
    'overland',
    'overland://setup?url=' || core.url_encoded(p_url || '?configure=1') || '&token=' || p_key || '&device_id=phone',
    'gpslogger', 'gpslogger://properties/' || p_url || '/gpslogger.properties?id=' || p_key,
    -- OsmAnd substitutes its accuracy in metres for {3} and its speed in metres per second for {5}. The parameter is
    -- named speed_mps because our endpoint reads "speed" as knots.
    'osmand', p_url || '?id=' || p_key || '&lat={0}&lon={1}&timestamp={2}&accuracy={3}&speed_mps={5}'
)
from settings as s
$$;

comment on function core.tracker_links(text, text) is
'Returns the links that configure each tracker app to send to p_url with p_key.';
grant execute on function core.tracker_links(text, text) to saferoute_api;
