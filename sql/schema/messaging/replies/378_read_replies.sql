-- A text is read before its walkers are locked (core.read_reply), and is then passed on as these values.
do $$
begin
    if to_regtype('core.reading') is null then
        create type core.reading as (
            sender text, from_name text, is_masked boolean, meaning text, meaning_without_code text, is_named boolean,
            is_courtesy boolean, is_refusal boolean
        );
    end if;
    if to_regtype('core.reply') is null then
        create type core.reply as (
            words text, key text, codes core.possible_code[], has_bare_code boolean, masked text,
            readings core.reading[]
        );
    end if;
end
$$;
comment on type core.reading is
'What a text means if it comes from a walker, or from a contact (sender) of the walker from_name. See core.read_words.';
comment on type core.reply is 'Everything that can be known from a text alone. See core.read_reply.';
