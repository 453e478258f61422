-- An app can request a countdown for a single SOS.
select plan(6);
update core.site set sos_joins_within = '0';
create function pg_temp.seconds(p_alert json) returns numeric language sql as $$
select extract(epoch from (p_alert ->> 'told_from')::timestamptz - (p_alert ->> 'received_at')::timestamptz)
$$;

select tests.name_contacts();
select tests.zoe();
select is(api.raise_sos(countdown_s => 5) ->> 'state', 'countdown', 'an SOS can request a countdown');
select is(pg_temp.seconds(api.raise_sos(countdown_s => 5)), 5.0, 'the countdown has the requested length');
select is(api.raise_sos() ->> 'state', 'active', 'a later SOS without countdown_s has no countdown');
select ok(
    api.raise_sos(countdown_s => 3600)::jsonb @> '{"state": "active", "left_out": ["countdown_s"]}',
    'a countdown that is too long is ignored, and the alert is active at once'
);
select api.set_alert_settings(countdown_s => 20);
select is(pg_temp.seconds(api.raise_sos(countdown_s => 5)), 20.0, 'the countdown in the walker''s settings applies if it is longer than the requested one');
select is(pg_temp.seconds(api.raise_sos(countdown_s => 30)), 30.0, 'the requested countdown applies if it is longer than the one in the walker''s settings');
