-- A time zone can reach into a country that it is not named after, whose emergency number differs.
select plan(6);
select is(core.country_at('Asia/Bangkok', p.lon, p.lat), p.country, p.town || ' is in ' || p.country)
from (
    values
    ('Hanoi', 105.84, 21.02, 'VN'), ('Dien Bien Phu', 103.02, 21.39, 'VN'), ('Dong Hoi', 106.6, 17.47, 'VN'),
    ('Chiang Rai', 99.83, 19.91, 'TH'), ('Nakhon Phanom', 104.78, 17.41, 'TH'), ('Ubon Ratchathani', 104.85, 15.23, 'TH')
) as p (town, lon, lat, country);
