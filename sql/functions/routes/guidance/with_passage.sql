create or replace function core.with_passage(p_instruction text, p_street text, p_passage text) returns text
language plpgsql immutable parallel safe security invoker
as $$
begin
    return case
        when p_street = 'the lift' then 'Take the lift'
        when p_passage like 'roundabout %'
            then 'At the roundabout, go round to the ' || split_part(p_passage, ' ', 2) || ' and leave by ' || p_street
        when p_passage = 'roundabout' and p_street like 'the %' then replace(p_instruction, p_street, 'the roundabout')
        when p_passage like 'lift%'
            then 'Take the ' || p_passage || ', then ' || lower(left(p_instruction, 1)) || substr(p_instruction, 2)
        when p_street = 'the steps' then replace(p_instruction, p_street, 'the ' || p_passage)
        else p_instruction || ' (' || p_passage || ')'
    end;
end
$$;

comment on function core.with_passage(text, text, text) is
'Adds the passage of a core.turn, such as a lift or a stile, to its core.step_instruction.';
grant execute on function core.with_passage(text, text, text) to saferoute_api;
