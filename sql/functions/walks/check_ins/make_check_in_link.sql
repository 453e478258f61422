create or replace function core.make_check_in_link(
    p_watch core.watches, p_expires_at timestamptz, p_question text default 'ok'
) returns text
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_token constant text := core.random_token();
begin
    insert into core.check_in_links (digest, user_id, journey_id, expires_at, question)
    values (sha256(convert_to(v_token, 'UTF8')), p_watch.user_id, p_watch.journey_id, p_expires_at, p_question);
    return (select s.public_url from core.site as s) || '/check-in'
        || case when p_watch.reason = 'at_destination' then '?home#' else '#' end || v_token;
end
$$;

comment on function core.make_check_in_link(core.watches, timestamptz, text) is
'Creates a link with which a walker can check in without signing in. While it is valid, she can also answer p_question by SMS.';
grant execute on function core.make_check_in_link(core.watches, timestamptz, text) to saferoute_tasks;
