-- These tables are empty except during an import. They are unlogged tables instead of temporary ones, because a static
-- check (plpgsql_check) of the functions that use them needs the tables to exist.
create unlogged table if not exists core.crime_staging (
    line_number bigint not null,
    fields text[] not null
);
comment on table core.crime_staging is 'The crime file that is being imported, unchanged.';

create unlogged table if not exists core.crime_candidates (
    line_number bigint,
    source text not null,
    source_id text,
    published_at timestamptz,
    occurred_at timestamptz,
    time_precision text,
    category text,
    published_category text,
    geom geometry (point, 4326),
    cell text collate "C",
    area text,
    action text not null,
    reason text,
    stood_at timestamptz,
    stood_in text collate "C"
);
comment on table core.crime_candidates is 'The parsed rows of the crime file that is being imported.';
comment on column core.crime_candidates.area is 'The reporting area as the publisher names it.';
comment on column core.crime_candidates.action is 'What the import does with the crime. For a row of the file it is "loaded", "replaced", "unchanged" or "rejected". A stored crime that is missing from the file has "removed" if it is to be deleted. If core.keep_missing_crimes decides to keep such a crime, it has "kept" until that function has reported it in the import summary.';
comment on column core.crime_candidates.reason is 'Why the row is rejected: "fields" (wrong number of fields), "time" (no readable time), "future" (the time is in the future), "position" (no readable position), "outside" (over 300 km from the city''s streets) or "pile" (on a point that the publisher uses as a placeholder for secret or unknown places). Until core.leave_out_rows deletes the row, it can also be "no crime" or "repeat".';
comment on column core.crime_candidates.stood_at is 'The occurred_at of the crime''s earlier version in core.crime_data.';
comment on column core.crime_candidates.stood_in is 'The cell of the crime''s earlier version in core.crime_data.';
