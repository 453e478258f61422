-- migration: pre
alter table core.alerts
add column if not exists traceparent text;
