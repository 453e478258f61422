create or replace function auth.set_language(p_user_id uuid, p_language text) returns json
language sql volatile parallel unsafe security definer
set search_path = core, public, pg_temp
as $$
update core.users as u set
    language = p_language,
    earlier_language = case when u.language_changed_at > now() - interval '7 days' then u.earlier_language else u.language end,
    language_changed_at = now()
where u.user_id = p_user_id and u.language <> p_language;
select core.my_account(p_user_id);
$$;

comment on function auth.set_language(uuid, text) is
'Sets the language of a user''s messages and returns the result of core.my_account. The API calls it for PATCH /auth/me.';
alter function auth.set_language(uuid, text) owner to saferoute_auth;
grant execute on function auth.set_language(uuid, text) to authenticator;
