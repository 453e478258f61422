create or replace function core.may_be_correction(p_pair core.crime_namesakes, p_reuse_after interval) returns boolean
language sql immutable parallel safe security invoker
as $$
select case
    -- A placeholder such as "N/A" or "0" is no id, so the place or the exact time must agree.
    when core.publishers_id(p_pair.stored_id) ~* '^(\W*(0*|n\W?a|nan|nil|none|null|unk|unknown|pending|tb[ad])\W*|-1)$'
        and not p_pair.is_same_place then p_pair.gap = interval '0' and p_pair.time_precision = 'exact'
    when p_pair.gap = interval '0' then true
    -- Publishers of whole months also blur places, so two crimes can look alike.
    when p_pair.time_precision = 'month' then p_pair.is_same_month
    when p_reuse_after is not null then p_pair.is_same_place and p_pair.is_same_kind and p_pair.gap < p_reuse_after / 2
    -- The first crimes of a year do not show yet that the ids have restarted.
    when p_pair.gap > interval '300 days' then p_pair.is_same_place
    when core.is_stranger(p_pair) then p_pair.is_alone
    else true
end
$$;

comment on function core.may_be_correction(core.crime_namesakes, interval) is
'Returns whether a row may be a newer version of its stored namesake. p_reuse_after is the usual time after which the'
' source uses an id again, or null if it does not. The function sets no search_path, so that PostgreSQL can inline '
'it.';
