-- The API processes keep the name and the logo, so that pages open without the database.
create or replace trigger _100_notify
after insert or update or delete on core.branding
for each statement execute function core.tg_catalogue__notify();
