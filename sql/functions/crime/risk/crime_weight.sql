create or replace function core.crime_weight(p_severity smallint, p_occurred_at timestamptz) returns float8
language sql stable strict parallel safe security invoker
as $$
select p_severity * 2::float8 ^ ((date_part('epoch', p_occurred_at) - 946684800) / (730 * 86400.0::float8))
$$;

comment on function core.crime_weight(smallint, timestamptz) is
'Returns the forward-decayed weight of a crime (Cormode et al. 2009): its severity, doubled for every 730 days after 2000-01-01. Only ratios between weights matter, so stored sums never need to be decayed. float8 has room for 2,000 years either way. The function sets no search_path, so that PostgreSQL can inline it.';
