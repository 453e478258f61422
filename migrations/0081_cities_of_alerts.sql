-- migration: data slow
-- also applied as sha256:79b55f0b37c8e33fb5624a4165dfa940f19240634d127f11d1d974a28a90f129
-- Alerts within 5 km of a city's map now count for it, as crimes do. The newest month is counted again every night. It
-- gets new random numbers, or a changed figure would show that somebody called for help beyond the map.
select core.group_alerts(max(g.month)) from core.alert_groups as g
having count(*) > 0;

update core.alert_groups set draw = gen_random_uuid()
where month = (select max(g.month) from core.alert_groups as g);
