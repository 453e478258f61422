create or replace function core.page_size(p_limit integer) returns integer
language plpgsql stable parallel safe security invoker
set search_path = core, public, pg_temp
as $$
begin
    if current_setting('request.whole_list', true) = 'on' then
        return 2147483647;
    elsif not coalesce(p_limit between 1 and 100, false) then
        perform core.fail('SR018', format('limit must be 1 to 100, not %s.', coalesce(p_limit::text, 'null')));
    end if;
    return p_limit;
end
$$;

comment on function core.page_size(integer) is
'Returns the page size for a list function that has the arguments "before" and "limit". Normally this is p_limit, and SR018 is raised unless it is 1 to 100. If the setting request.whole_list is on, the page holds all items instead. The API turns that setting on when it filters, orders or counts the list, and then applies the limit itself.';
grant execute on function core.page_size(integer) to saferoute_api;
