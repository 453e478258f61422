create table if not exists core.crime_name_suggestions (
    published_name text primary key check (published_name = lower(btrim(published_name))),
    category text references core.crime_categories on update cascade on delete cascade,
    model text not null,
    suggested_at timestamptz not null default now(),
    is_accepted boolean not null default false
);
comment on table core.crime_name_suggestions is 'Categories that a language model has suggested for crime names. A suggestion takes effect only after an operator has accepted it, which copies it to core.crime_category_names.';
comment on column core.crime_name_suggestions.category is 'The suggested category; null if the model could not tell. The row is stored anyway, so that we do not pay to classify the name again.';
comment on column core.crime_name_suggestions.model is 'The model that suggested it, as its provider names it.';
