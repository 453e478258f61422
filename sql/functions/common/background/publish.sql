create or replace function core.publish(p_topic text, p_message json) returns void
language plpgsql volatile parallel unsafe security invoker
set search_path = pg_catalog, pg_temp
as $$
begin
    perform set_config(
        'response.publications',
        concat_ws(
            ',', nullif(current_setting('response.publications', true), ''),
            json_build_object('topic', p_topic, 'message', p_message)
        ),
        true
    );
end
$$;

comment on function core.publish(text, json) is
'Queues p_message for the subscribers of p_topic (user:<id> or journey:<id>). The process that runs the transaction reads the messages from response.publications (comma-separated JSON objects) and publishes them after the commit. Delivery is best effort, so anything that must arrive is also stored in a table that is polled.';
grant execute on function core.publish(text, json) to saferoute_api, saferoute_tasks;
