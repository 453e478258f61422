create or replace function core.match_edition(p_load core.crime_loads) returns text
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_counts core.edition_counts;
    v_question text;
begin
    -- 1. Gather: pair the file's rows with stored crimes, by one of core.edition_trials after the other.
    perform core.gather_edition(p_load);

    for v_counts in select * from core.count_edition() order by source loop
        -- 2. Decide: the file is a new edition, may be one, or else has further crimes.
        if core.is_edition(v_counts) then
            -- 3. Write: mark the stored crimes that the edition replaces.
            perform core.mark_rewritten_crimes(v_counts);
        elsif v_question is null and core.may_be_edition(v_counts) then
            v_question := format(
                'The file has %s crimes for days on which %s has %s, and %s match. It may be a new edition or further '
                || 'crimes, so nothing was changed. Say which: run `saferoute import crime` with --replace or --add',
                v_counts.offered, v_counts.source, v_counts.stored, v_counts.paired_by_kind
            );
        end if;
    end loop;

    delete from core.edition_crimes;
    return v_question;
end
$$;

comment on function core.match_edition(core.crime_loads) is
'Marks stored crimes without ids as rewritten if the imported file is a new edition of them. Returns the question to '
'ask if that is in doubt, and otherwise null.';
