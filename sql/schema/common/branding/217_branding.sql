-- The name and the logo under which people know the service.
create table if not exists core.branding (
    is_only_row boolean primary key default true check (is_only_row),
    name text not null default 'Safe Route',
    logo_64 bytea,
    logo_192 bytea,
    logo_512 bytea,
    -- Braces would be read as a template's placeholder, and =? as an encoded word of an e-mail's header.
    constraint branding_name check (
        length(name) >= 1 and length(name) <= 30 and name ~ '^\S(.*\S)?$' and name !~ '[{}]|=\?'
        and name !~ '[\u0001-\u001f\u007f-\u009f\u061c\u200b\u200e\u200f\u2028-\u202e\u2066-\u2069\ufeff]'
    ),
    constraint branding_logo check (num_nulls(logo_64, logo_192, logo_512) in (0, 3))
);
comment on table core.branding is 'The name and the logo of the service, in one row. Change them with `saferoute site`.';
comment on column core.branding.name is 'The name that people read and hear wherever a text says "Safe Route".';
comment on column core.branding.logo_64 is 'The logo as a square PNG of 64 pixels; null for the installed logo.';
comment on column core.branding.logo_192 is 'The same with 192 pixels, for notifications.';
comment on column core.branding.logo_512 is 'The same with 512 pixels, for a phone''s home screen.';
insert into core.branding (is_only_row) values (true) on conflict do nothing;
grant select on core.branding to authenticator, saferoute_api, saferoute_auth, saferoute_tasks;
