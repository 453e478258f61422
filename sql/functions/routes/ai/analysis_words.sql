create or replace function core.analysis_words(p_language text) returns jsonb
language plpgsql stable strict parallel safe security invoker
set search_path = core, public, pg_temp
as $$
-- This is PL/pgSQL so that the query plan is cached.
begin
    return (select jsonb_object_agg(p.phrase, p.words) from core.analysis_phrases as p where p.language = p_language);
end
$$;

comment on function core.analysis_words(text) is 'Returns all phrases of core.analysis_phrases in one language, as a JSON object that maps each phrase''s key to its text.';
grant execute on function core.analysis_words(text) to saferoute_api, saferoute_tasks;
