create or replace function core.is_edition(p_counts core.edition_counts) returns boolean
language plpgsql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    -- An edition pairs this share of a side. The rest allows for late reports, withdrawals and larger edits.
    v_most constant numeric := 0.8;
    -- More than this share of the pairs agree in kind. Otherwise the file has other offences at the same addresses.
    v_same_kind constant numeric := 0.2;
    -- A few late reports can pair by chance with a large stock of crimes, but not this many.
    v_enough_pairs constant integer := 50;
    -- Sure pairs are rarely chance, so fewer of them are enough.
    v_enough_sure_pairs constant integer := 10;

    v_pairs_smaller_side constant boolean := p_counts.paired >= v_most * least(p_counts.stored, p_counts.offered);
    v_keeps_kinds constant boolean := p_counts.paired_by_kind > v_same_kind * p_counts.paired;
    -- Small files cannot have enough pairs, so most of their crimes will do.
    v_is_beyond_chance constant boolean :=
        p_counts.paired >= least(v_enough_pairs, v_most * greatest(p_counts.stored, p_counts.offered))
        or p_counts.paired_surely >= least(v_enough_sure_pairs, v_most * p_counts.stored);
begin
    return v_pairs_smaller_side and v_keeps_kinds and v_is_beyond_chance;
end
$$;

comment on function core.is_edition(core.edition_counts) is
'Returns whether a file is a new edition of the stored crimes: most of the smaller side is paired, and not by chance.';
