create or replace function core.name_in_digits(p_name text) returns text
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_endings constant text[] := '{o,a,e,er,re,ere,eme,ro,ra,do,da,to,ta,mo,ma,vo,va,no,na,era,ero}';
    v_plain constant text[] := core.plain_words(p_name);
    v_words text[] := core.in_digits(v_plain);
    v_ending text;
    v_digits text;
    v_is_ordinal boolean;
begin
    for v_at in 1..cardinality(v_words) loop
        v_ending := ltrim(v_words[v_at], '0123456789');
        v_digits := left(v_words[v_at], -length(v_ending));
        continue when v_digits = '' or v_ending <> all(v_endings);
        -- "Rue du 93e Régiment" and "5ª Avenida" have ordinals, but "5a High Street" and "3a Avenue 3" are houses.
        v_is_ordinal := v_at between 2 and cardinality(v_words) - 1
            or core.is_number_here(null, v_words[v_at], v_words[v_at + 1:]);
        if v_is_ordinal and v_digits <> all(v_words) then
            v_words[v_at] := v_digits;
        end if;
    end loop;
    return case when v_words <> v_plain then array_to_string(v_words, ' ') end;
end
$$;

comment on function core.name_in_digits(text) is
'Returns the plain words of a name or a query with its numbers in digits, or null if that changes nothing. Both are '
'also searched in this form, so any spelling of a number finds any other.';
grant execute on function core.name_in_digits(text) to saferoute_api;
