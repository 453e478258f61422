create or replace function core.reject_placeholder_crimes(p_load core.crime_loads, p_keeps_piles boolean) returns void
language plpgsql volatile strict security invoker
set search_path = core, public, pg_temp
-- Avoid nested loops. The statistics lack the imported rows, so the planner may expect one row and choose a join that
-- takes quadratic time.
set enable_nestloop = 'off'
set enable_mergejoin = 'off' -- A merge join would sort the whole file, even if no point is suspect.
as $$
declare
    v_marks constant jsonb := case when p_keeps_piles then '[]' else core.placeholder_marks(p_load) end;
    v_marked constant bigint := core.reject_marked_crimes(v_marks);
    v_notes text [];
    v_placeholders jsonb;
    v_known constant jsonb := case when p_keeps_piles then '[]' else core.known_placeholders(p_load) end;
begin
    with piles as materialized (
        select
            p.lon, p.lat, p.category, p.crimes,
            -- If the publisher marks more rows than the other piles have together, trust that those are real.
            p.is_placeholder and not p_keeps_piles
            and (p.category is not null or sum(p.crimes) over () > v_marked) as is_rejected
        from core.crime_piles() as p
    ),
    rejected as (
        update core.crime_candidates as c set action = 'rejected', reason = 'pile'
        from piles as p
        where p.is_rejected and c.action = 'loaded' and st_x(c.geom) = p.lon and st_y(c.geom) = p.lat
            and c.category = coalesce(p.category, c.category)
    )
    select array(
        select format(
            'Rows whose position the publisher marks as a placeholder: %s (%s). '
            'They are rejected. If they happened there, add --keep-piles',
            v_marked, array_to_string((array_agg(format('%s is %L', p_load.header[m.place], m.field)))[:3], ', or ')
        )
        from jsonb_to_recordset(v_marks) as m (place integer, field text)
        having v_marked > 0
    ) || array(
        select format(
            '%s crimes%s lie on %s (latitude, longitude): %s',
            sum(p.crimes), ' of the category ' || p.category,
            case when count(*) = 1 then 'one point, ' else count(*) || ' points, of which the busiest are ' end || array_to_string(
                (array_agg(round(p.lat::numeric, 5) || ', ' || round(p.lon::numeric, 5) order by p.crimes desc, p.lon))[:10], '; '
            ),
            case
                when p.is_rejected then 'that looks like a police station or a stand-in for unknown addresses, so they are rejected. If they happened there, add --keep-piles'
                else 'they count there. Check that this is not a police station or a stand-in for unknown addresses'
            end
        )
        from piles as p
        group by p.category, p.is_rejected
        order by sum(p.crimes) desc
    ), (
        select coalesce(jsonb_agg(jsonb_build_object('lon', p.lon, 'lat', p.lat, 'category', p.category)), '[]')
        from piles as p
        where p.is_rejected
    ) into v_notes, v_placeholders;

    v_notes := v_notes || core.stored_piles_notes(v_placeholders) || array(
        select format(
            'Rows on placeholders that an earlier file has shown: %s. '
            'They are rejected. If they happened there, add --keep-piles', r.crimes
        )
        from core.reject_known_placeholders(v_known) as r (crimes)
        where r.crimes > 0
    );

    with names as materialized (
        select c.published_category, k.is_street_violence, count(*) as crimes, count(*) filter (where c.action = 'rejected') as rejected
        from core.crime_candidates as c
        inner join core.crime_categories as k on k.category = c.category
        where coalesce(c.reason, '') not in ('no crime', 'repeat')
            and not exists (select from core.lines_of_other_places() as o (line_number) where o.line_number = c.line_number)
        group by c.published_category, k.is_street_violence
    )
    select v_notes || array(
        select format('%s of the %s rows of %L are rejected: the risk lacks this kind of crime', n.rejected, n.crimes, left(n.published_category, 80))
        from names as n
        where n.crimes >= 10 and n.rejected >= 0.8 * n.crimes
        order by n.rejected desc, n.published_category
        limit 10
    ) || array(
        select 'The file has no usable violent crime. Unless other files of this source have some, walks say that their risk leaves out violence'
        from names as n
        having sum(n.crimes) >= 20 and not core.is_enough_violence(
            coalesce(sum(n.crimes - n.rejected) filter (where n.is_street_violence), 0)::bigint,
            coalesce(sum(n.rejected) filter (where n.is_street_violence), 0)::bigint
        )
    ) into v_notes;

    update core.crime_files as f
    set notes = f.notes || v_notes, placeholders = to_jsonb(array(
        select distinct jsonb_array_elements(coalesce(f.placeholders, '[]') || v_marks || v_placeholders || v_known)
    ))
    where f.city_id = p_load.city_id and f.file_digest = p_load.file_digest;
end
$$;

comment on function core.reject_placeholder_crimes(core.crime_loads, boolean) is
'Rejects the rows of core.crime_candidates that lie on a placeholder point, unless p_keeps_piles is true. A publisher uses such a point for crimes whose real location is secret or unknown (see core.placeholder_marks and core.crime_piles). The function also adds notes to the import summary about such points, about crime names whose rows are almost all rejected, and about a lack of violent crime in the file.';
