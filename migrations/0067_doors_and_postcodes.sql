-- migration: pre
-- Addresses get their postcode, and watches the door and the building of their destination.
-- Older releases get the table of addresses and the type from sql/, complete.

alter table if exists core.addresses add column if not exists postcode text;

alter table core.watches
add column if not exists door_m geometry,
add column if not exists building_m geometry;

do $$
begin
    if to_regtype('core.map_object') is not null then
        alter type core.map_object add attribute postcode text;
    end if;
end
$$;
