create or replace function core.is_rewritten(
    p_crime core.edition_crimes, p_share_paired numeric, p_counts core.edition_counts
) returns boolean
language plpgsql immutable parallel safe security invoker
as $$
declare
    -- A month or name that pairs less than this, relative to all stored crimes, belongs to another file.
    v_own_share constant numeric := 0.5;
    -- If more than this share of the pairs differ in time, the edition has shifted its times, also across its ends.
    v_shifted constant numeric := 0.5;
    -- An edition that pairs this share of the stored crimes is whole, and not an extract.
    v_whole constant numeric := 0.8;
    -- An extract's weak pairs are chance if they are at most this share of the crimes that it repeats unchanged.
    v_chance_pairs constant numeric := 0.05;
    -- Unpaired rows stand for unpaired crimes if they exceed them by at most this share and these few rows.
    v_surplus_share constant numeric := 0.25;
    v_surplus_rows constant integer := 2;

    v_is_whole constant boolean := p_counts.paired >= v_whole * p_counts.stored;
begin
    return case
        when p_crime.evidence = 'certain' then true
        when p_share_paired * p_counts.stored < v_own_share * p_counts.paired then false
        when p_crime.evidence = 'sure' then true
        when not p_crime.is_inside then p_crime.evidence is not null and p_counts.retimed > v_shifted * p_counts.paired
        when not p_crime.is_near then false
        when p_crime.evidence = 'weak'
            then v_is_whole or p_counts.paired - p_counts.paired_surely > v_chance_pairs * p_counts.repeated
        else v_is_whole and p_counts.offered - p_counts.stored
            between 0 and v_surplus_share * (p_counts.stored - p_counts.paired) + v_surplus_rows
    end;
end
$$;

comment on function core.is_rewritten(core.edition_crimes, numeric, core.edition_counts) is
'Returns whether a new edition has a stored crime in another form. p_share_paired is the paired share of the stored '
'crimes of its month or of its name, whichever is less. The function sets no search_path, as it runs for every crime.';
