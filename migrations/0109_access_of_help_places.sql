-- migration: pre
do $$
begin
    if to_regtype('core.help_place') is not null then
        alter type core.help_place add attribute wheelchair text;
    end if;
end
$$;
