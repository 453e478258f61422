create or replace function core.extension_concerns() returns table (concern text, state text, says text, remedy text)
language plpgsql volatile parallel unsafe security invoker
set search_path = core, public, pg_temp
as $$
begin
    return query
    select
        'extensions', 'yellow',
        format(
            'The extension %s has the version %s, but its library has %s, so its functions may fail.',
            e.name, e.installed_version, e.default_version
        ),
        'Give every standby the same packages. Then ' || case e.name
            -- Its update can drop our privileges and triggers.
            when 'pg_partman' then 'follow docs/reference/versions.md#update-an-extension.'
            else format('run `alter extension %I update` as a superuser.', e.name)
        end
    from pg_catalog.pg_available_extensions as e
    where string_to_array(substring(e.installed_version, '^\d+(?:\.\d+)*'), '.')::numeric[]
        < string_to_array(substring(e.default_version, '^\d+(?:\.\d+)*'), '.')::numeric[];
end
$$;

comment on function core.extension_concerns() is
'Lists the extensions that nobody has updated since a package replaced their library, for ops.verdict.';
