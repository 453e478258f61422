create or replace function core.may_be_edition(p_counts core.edition_counts) returns boolean
language plpgsql immutable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
declare
    v_smaller constant bigint := least(p_counts.stored, p_counts.offered);
    v_larger constant bigint := greatest(p_counts.stored, p_counts.offered);

    -- Sign 1: many crimes are paired, although core.is_edition is not satisfied.
    -- Fewer new pairs than this may be chance.
    v_least_new_pairs constant integer := 10;
    -- Unrelated files do not pair this share of the smaller side surely and in kind, or the next share in any way.
    v_good_pairs constant numeric := 0.4;
    v_any_pairs constant numeric := 0.8;
    v_has_many_pairs constant boolean := p_counts.paired - p_counts.repeated >= v_least_new_pairs and (
        least(p_counts.paired_surely, p_counts.paired_by_kind) >= v_good_pairs * v_smaller
        or p_counts.paired >= v_any_pairs * v_smaller
    );

    -- Sign 2: both sides have the same uneven numbers on nearly every day, in the same area.
    -- This share of the crimes lies on days with equal numbers. The rest allows for late reports.
    v_on_equal_days constant numeric := 0.8;
    -- Unrelated files with one or two crimes on each day agree by chance, so the days must have this many sizes.
    v_least_sizes constant integer := 3;
    -- More than this share of a day's crimes lies in the other side's area. Otherwise they are another district's.
    v_near constant numeric := 0.5;
    v_has_same_rhythm constant boolean := p_counts.share_on_equal_days >= v_on_equal_days
        and p_counts.sizes_of_days >= v_least_sizes and p_counts.share_near > v_near;

    -- Sign 3: both sides have about as many crimes of the same area, kinds and times.
    -- Each side has this many alike crimes, and this share of the smaller side. Fewer are taken for late reports.
    v_least_alike constant integer := 7;
    v_alike constant numeric := 0.5;
    -- This share of them fits the other side's days and hours. Files for other days or shifts have less.
    v_timely constant numeric := 0.25;
    v_is_alike constant boolean :=
        least(p_counts.alike_stored, p_counts.alike_offered)
        >= greatest(v_least_alike, v_alike * (v_smaller - p_counts.repeated))
        and p_counts.alike_and_timely >= v_timely * (p_counts.alike_stored + p_counts.alike_offered);
    -- Withdrawals shrink an edition a little, and late reports can make it grow by more.
    v_shrunk constant numeric := 0.8;
    v_grown constant numeric := 1.5;
    v_has_similar_size constant boolean := v_smaller >= v_shrunk * v_larger
        or p_counts.alike_offered between v_shrunk * p_counts.alike_stored and v_grown * p_counts.alike_stored;
begin
    return v_has_many_pairs or v_has_same_rhythm is true or (v_is_alike and v_has_similar_size);
end
$$;

comment on function core.may_be_edition(core.edition_counts) is
'Returns whether a file that core.is_edition rejects still has one of three signs of an edition. Adding it might '
'double the crimes, so the operator must decide.';
