-- migration: post
-- A problem of `saferoute check` that is still open is e-mailed once more, under its title in the verdict.

do $$
begin
    if exists (select from pg_attribute where attrelid = 'core.mailed_concerns'::regclass and attname = 'is_from_check') then
        delete from core.mailed_concerns where is_from_check;
        alter table core.mailed_concerns drop column is_from_check, drop column host, add primary key (title);
    end if;
end
$$;

-- squawk-ignore ban-drop-column
alter table core.concern_looks drop column if exists checked_at;
