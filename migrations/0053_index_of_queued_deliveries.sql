-- migration: post no-transaction
-- With this index, a statement about one delivery could read all that were queued. sql/ creates its successor. Building
-- that concurrently in phase pre would split the transaction in which the tables and their functions change together.

drop index concurrently if exists core.alert_deliveries_due;
