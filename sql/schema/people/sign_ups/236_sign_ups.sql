create table if not exists core.sign_ups (
    is_only_row boolean primary key default true check (is_only_row),
    state text not null default 'open' check (state in ('open', 'closed', 'limited')),
    domains text[] not null default '{}',
    constraint sign_ups_limited check ((state = 'limited') = (domains <> '{}')),
    constraint sign_ups_domains check (array_to_string(domains, ',', '@') !~ '[[:upper:][:space:]@*]|(^|,)\.')
);
comment on table core.sign_ups is 'Who may get an account, in one row. Change it with `saferoute site sign-ups`.';
comment on column core.sign_ups.state is 'open (anybody), closed (nobody) or limited (to the e-mail domains).';
comment on column core.sign_ups.domains is 'The domains, in lower case and Unicode. Each covers its subdomains.';
insert into core.sign_ups (is_only_row) values (true) on conflict do nothing;
grant select on core.sign_ups to saferoute_api, saferoute_auth;
