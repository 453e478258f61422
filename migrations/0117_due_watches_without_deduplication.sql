-- migration: data no-transaction
-- Existing entries need no rebuild, because every running watch gets a new one at its next check.
alter index core.watches_due set (deduplicate_items = off);
