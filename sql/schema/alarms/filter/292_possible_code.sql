do $$
begin
    if to_regtype('core.possible_code') is null then
        create type core.possible_code as (span int4range, digits text);
    end if;
end
$$;
comment on type core.possible_code is 'A number of four to eight digits in a text, and the characters that it takes.';
