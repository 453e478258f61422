create or replace function core.undo_link(p_token text) returns core.access_notices
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_notice core.access_notices;
begin
    select n.* into v_notice from core.access_notices as n where n.digest = sha256(convert_to(p_token, 'UTF8'));
    if v_notice.undone_at is not null then
        perform core.fail('SR240', 'The link has already been used.');
    elsif not found or v_notice.sent_at < now() - interval '7 days' then
        perform core.fail('SR240');
    end if;
    return v_notice;
end
$$;

comment on function core.undo_link(text) is
'Returns the notice whose undo link has this token. Raises SR240 if the link is unknown, used or older than seven days.';
grant execute on function core.undo_link(text) to saferoute_auth;
