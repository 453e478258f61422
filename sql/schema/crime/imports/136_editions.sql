create unlogged table if not exists core.edition_crimes (
    source text not null,
    source_id text not null,
    side text not null,
    local_time timestamp not null,
    name text not null,
    is_inside boolean not null,
    evidence text,
    is_paired_by_kind boolean not null,
    is_retimed boolean not null,
    is_near boolean,
    is_alike boolean,
    is_timely boolean
);
comment on table core.edition_crimes is 'The stored crimes and the rows of a file without ids, while core.match_edition compares them.';
comment on column core.edition_crimes.side is '"stored" if the crime is only stored, "file" if it is only in the file, and "both" if the file repeats it.';
comment on column core.edition_crimes.name is 'The published category, in lower case.';
comment on column core.edition_crimes.is_inside is 'Whether the crime lies in the period that both sides cover.';
comment on column core.edition_crimes.evidence is 'The evidence of the trial that paired the crime (see core.edition_trials); null if none did. A repeated crime is "certain".';
comment on column core.edition_crimes.is_paired_by_kind is 'Whether the crime is repeated, or was paired by a trial that compares categories.';
comment on column core.edition_crimes.is_retimed is 'Whether the crimes with which it was last compared differ in time.';
comment on column core.edition_crimes.is_near is 'Whether the crime lies in the area of the other side.';
comment on column core.edition_crimes.is_alike is 'Whether it is near, and the other side has crimes of its kind.';
comment on column core.edition_crimes.is_timely is 'Whether the other side has crimes on its day and at its hour; null if that side has no days or hours.';

do $$
begin
    if to_regtype('core.edition_counts') is null then
        create type core.edition_counts as (
            source text,
            stored bigint,
            offered bigint,
            repeated bigint,
            paired bigint,
            paired_by_kind bigint,
            paired_surely bigint,
            retimed bigint,
            alike_stored bigint,
            alike_offered bigint,
            alike_and_timely bigint,
            share_on_equal_days numeric,
            sizes_of_days bigint,
            share_near numeric
        );
    end if;
end
$$;
comment on type core.edition_counts is 'How a file compares with a source''s stored crimes. core.count_edition explains the fields.';
