create or replace function core.check_expected_at(
    p_expected_at timestamptz, p_starts_at timestamptz, p_now timestamptz
) returns void
language plpgsql stable parallel safe security invoker
as $$
begin
    if not coalesce(
        -- A call may have waited on the phone until after its deadline. Refusing it would leave her unwatched.
        p_expected_at > case when p_starts_at > p_now then p_starts_at else p_now - interval '24 hours' end
        and p_expected_at <= greatest(p_now, p_starts_at) + interval '24 hours', true
    ) then
        perform core.fail('SR018', 'expected_at must be after the start of the watch, and within 24 hours.');
    end if;
end
$$;

comment on function core.check_expected_at(timestamptz, timestamptz, timestamptz) is
'Raises SR018 unless the expected arrival is within 24 hours either way, and after a start that is still to come.';
grant execute on function core.check_expected_at(timestamptz, timestamptz, timestamptz) to saferoute_api;
