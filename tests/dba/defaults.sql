-- Every session default that can change a result or a format, or end a session, has an unusual value.
do $$
declare
    v_setting text;
begin
    foreach v_setting in array array[
        $s$datestyle = 'SQL, DMY'$s$,
        $s$intervalstyle = sql_standard$s$,
        $s$timezone = 'Asia/Kolkata'$s$,
        $s$timezone_abbreviations = 'Australia'$s$,
        $s$extra_float_digits = -12$s$,
        $s$bytea_output = escape$s$,
        $s$client_encoding = latin1$s$,
        $s$quote_all_identifiers = on$s$,
        $s$standard_conforming_strings = off$s$,
        $s$backslash_quote = off$s$,
        $s$array_nulls = off$s$,
        $s$transform_null_equals = on$s$,
        $s$gin_fuzzy_search_limit = 1$s$,
        $s$row_security = off$s$,
        $s$default_transaction_isolation = serializable$s$,
        $s$default_transaction_deferrable = on$s$,
        $s$search_path = nowhere$s$,
        $s$client_min_messages = error$s$,
        $s$exit_on_error = on$s$,
        $s$lock_timeout = 1$s$,
        $s$statement_timeout = 200$s$,
        $s$idle_session_timeout = 500$s$,
        $s$idle_in_transaction_session_timeout = 50$s$,
        $s$enable_partition_pruning = off$s$,
        $s$constraint_exclusion = off$s$,
        $s$synchronous_commit = off$s$,
        $s$check_function_bodies = off$s$,
        $s$default_text_search_config = german$s$,
        $s$default_toast_compression = lz4$s$,
        $s$pg_trgm.similarity_threshold = 1$s$,
        $s$xmlbinary = hex$s$,
        $s$xmloption = document$s$
    ] loop
        execute format('alter database %I set %s', current_database(), v_setting);
    end loop;
end
$$;
