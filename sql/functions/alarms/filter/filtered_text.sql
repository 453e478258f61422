create or replace function core.filtered_text(p_user_id uuid, p_text text) returns text
language plpgsql volatile parallel unsafe security invoker
as $$
begin
    if p_text is null then
        return null;
    end if;
    p_text := core.without_links(p_text);
    return core.masked(p_text, ops.recognised_codes(p_user_id, p_text, core.possible_codes(p_text)));
end
$$;

comment on function core.filtered_text(uuid, text) is
'Returns what a locked walker has written as her contacts may read it, without our private links and her codes. A '
'reply takes the same steps in core.read_reply and core.without_codes, because only the last needs her lock.';
grant execute on function core.filtered_text(uuid, text) to saferoute_api, saferoute_tasks;
