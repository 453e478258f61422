-- migration: pre
-- A city records whether its map has the tags that traffic is judged from. The next import of a map fills the column.

alter table core.cities add column if not exists has_traffic_tags boolean;
