create or replace function core.kernel_layers(p_kernel_m float8)
returns table (width_m float8, bin_m float8, share float8)
language sql immutable parallel safe security invoker
as $$
select 175, 50, 1.0 where p_kernel_m is null
union all
select p_kernel_m, case p_kernel_m when 90 then 25 when 175 then 50 else 100 end, 0.6 where p_kernel_m is not null
union all
select 300, 100, 0.4 where p_kernel_m is not null
$$;

comment on function core.kernel_layers(float8) is
'Returns the kernels that spread a crime''s weight, for the width that a city''s test has chosen, or the default for '
'null. Some of the weight goes to a wide kernel, because with a narrow one alone, walks zigzag between the addresses '
'of past crimes. To save time, the crimes in each square of bin_m metres are spread together from its centre. The '
'function sets no search_path, so that PostgreSQL can inline it.';
