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
comment on column core.crime_candidates.action is 'What the import does with the crime. For a row of the file it is "loaded", "replaced", "unchanged" or "rejected". A stored crime that is missing from the file has "removed" if it is to be deleted, or "nearby" if it lies beside the file''s first or last row. Within core.settle_missing_crimes it can have "kept".';
comment on column core.crime_candidates.reason is 'Why the row is rejected: "fields" (wrong number of fields), "time" (no readable time), "future" (the time is in the future), "position" (no readable position), "outside" (over 300 km from the city''s streets) or "pile" (on a point that the publisher uses as a placeholder for secret or unknown places). Until core.leave_out_rows deletes the row, it can also be "no crime" or "repeat". A removed crime has "superseded" if a row corrects it, and "rewritten" if a new edition has it.';
comment on column core.crime_candidates.stood_at is 'The occurred_at of the crime''s earlier version in core.crime_data.';
comment on column core.crime_candidates.stood_in is 'The cell of the crime''s earlier version in core.crime_data.';

create unlogged table if not exists core.crime_namesakes (
    line_number bigint not null,
    action text not null,
    time_precision text not null,
    source text not null,
    stored_id text not null,
    published_at timestamptz not null,
    occurred_at timestamptz not null,
    cell text collate "C" not null,
    gap interval not null,
    is_same_month boolean not null,
    is_same_number boolean not null,
    is_same_place boolean not null,
    is_same_kind boolean not null,
    is_alone boolean not null,
    verdict text not null default 'other'
);
comment on table core.crime_namesakes is 'Pairs of an imported row and a stored crime that have the same id of the publisher. The first three columns are from core.crime_candidates, and the next five from core.crime_key.';
comment on column core.crime_namesakes.gap is 'The time between the two. It is never negative.';
comment on column core.crime_namesakes.is_same_month is 'Whether their source_ids differ at most in the running number.';
comment on column core.crime_namesakes.is_same_number is 'Whether their source_ids are equal.';
comment on column core.crime_namesakes.is_alone is 'Whether the id has only one time in the file, and only one among the stored crimes.';
comment on column core.crime_namesakes.verdict is '"same" if the row corrects the crime, "double" if the crime is a further old version of the row, "possible" if the row fits another crime better, and "other" if they are different crimes.';
