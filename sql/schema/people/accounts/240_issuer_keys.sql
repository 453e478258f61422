-- A stored copy of each token issuer's public keys. With it, an API process that starts while the issuer is unreachable
-- can still verify tokens and accept an SOS.
create table if not exists core.issuer_keys (
    source text primary key,
    key_set text not null,
    fetched_at timestamptz not null default clock_timestamp()
);
comment on table core.issuer_keys is 'The public keys that were last fetched from each OpenID Connect provider.';
comment on column core.issuer_keys.source is 'The URL of the key set, or the issuer''s URL if the key set is found through discovery.';
comment on column core.issuer_keys.key_set is 'The JSON Web Key Set.';
comment on column core.issuer_keys.fetched_at is 'When an API process last fetched it.';
grant select, insert, update on core.issuer_keys to saferoute_auth;
