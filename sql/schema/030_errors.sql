-- The platform's own errors use SQLSTATE class SR. The API responds with http_status. docs/reference/errors.md is
-- generated from this table.
create table if not exists core.error_codes (
    code text primary key check (code ~ '^SR[0-9]{3}$'),
    http_status smallint not null check (http_status between 400 and 599),
    message text not null,
    hint text
);
comment on table core.error_codes is 'The platform''s own errors, with HTTP status, message and hint.';
comment on column core.error_codes.code is 'SQLSTATE of class SR, the `code` of the error body.';
comment on column core.error_codes.message is 'One sentence that tells the caller what went wrong.';
comment on column core.error_codes.hint is 'Advice to the caller on how to fix the problem.';
grant select on core.error_codes to saferoute_api, saferoute_auth, saferoute_live, saferoute_tasks, authenticator;

insert into core.error_codes (code, http_status, message, hint) values
('SR001', 401, 'This call needs a signed-in person.', 'Send a token with a `sub` claim that is a UUID.'),
('SR002', 404, 'You have no such journey.', 'Check the journey id. my_journeys lists yours.'),
('SR003', 409, 'This journey id belongs to another journey.', 'Make a new UUID for each journey.'),
('SR010', 400, 'A longitude or latitude is out of range.', 'Longitude is -180 to 180, latitude -90 to 90, both finite degrees.'),
('SR011', 422, 'No walkable way within 300 m of the position.', 'Are longitude and latitude swapped?'),
('SR012', 422, 'No walk leads from one position to the other.', 'Choose another start or destination nearby.'),
('SR013', 422, 'The walk is too far: more than 30 km in a straight line.', 'Are longitude and latitude swapped?'),
('SR014', 422, 'The position is not in an imported city.', 'Are longitude and latitude swapped?'),
('SR015', 422, 'The time is too far from what the data covers.', 'Send a time between the years 2000 and 2100.'),
('SR016', 400, 'The route cannot be read.', 'Send a GeoJSON LineString or an encoded polyline.'),
('SR017', 413, 'Too many points in one call.', 'Send at most 5,000 points in a call.'),
('SR018', 400, 'An argument is missing or has an invalid value.', 'Correct that argument.'),
('SR019', 400, 'The points cannot be read.', 'Send a JSON array of objects with recorded_at, lon and lat.'),
('SR020', 400, 'There are no points in the call.', 'Send at least one point.'),
('SR021', 409, 'This journey has no points.', 'Send some with record_points; they are kept for 30 days.'),
('SR030', 413, 'The request body is too large.', 'Send at most 2 MiB.'),
('SR031', 400, 'The compressed body cannot be read.', 'Send one gzip stream, complete.'),
('SR032', 415, 'This Content-Encoding is not supported.', 'Send it uncompressed, or with Content-Encoding: gzip.'),
('SR033', 400, 'The JSON is nested too deeply.', 'Nest at most 64 levels.'),
('SR034', 431, 'The headers of the request are too large.', 'Send at most 16 KiB in at most 64 headers.'),
('SR035', 408, 'The request took too long to arrive.', 'Check the connection, and send the request again.'),
('SR036', 400, 'This is not a valid HTTP request.', 'Check the request line and the headers.'),
('SR037', 414, 'The URL of the request is too long.', 'Send the arguments in the body of a POST.'),
('SR040', 401, 'Signing in failed.', 'Check the address and the password.'),
('SR041', 401, 'The session has ended.', 'Sign in again.'),
('SR042', 400, 'The code is wrong or no longer valid.', 'Ask for a new code; after five wrong tries it is void.'),
('SR043', 409, 'This address already has an account.', 'Sign in instead.'),
('SR044', 400, 'The password cannot be used.', 'Use 10 to 256 characters, and not a common password.'),
('SR045', 400, 'Messages cannot be sent to this address.', 'Write a phone number as +4420..., or an e-mail address.'),
('SR046', 429, 'A limit on sending SMS or e-mail has been reached.', 'Try again later.'),
('SR047', 503, 'Signing in, sending codes and changing settings do not work at the moment.', 'Try again in a few seconds.'),
('SR048', 404, 'You have no account here.', 'The service you signed in with manages your addresses: change them there.'),
('SR049', 404, 'You have no such session.', 'It may have ended. List your sessions again.'),
('SR050', 404, 'You have no such contact.', 'Check the contact id. my_contacts lists yours.'),
('SR051', 409, 'This contact id belongs to another contact.', 'Make a new UUID for each contact.'),
('SR052', 409, 'You already have a contact with this address.', 'Change that contact, or use another address.'),
('SR053', 422, 'You have reached the limit of 10 contacts.', 'Remove one first.'),
('SR054', 404, 'This link is no longer valid.', 'Ask the sender for a new link.'),
('SR060', 401, 'The API key is not valid.', 'It may have been revoked; ask the operator for another.'),
('SR061', 403, 'The API key may not use this endpoint.', 'Ask the operator for the scope it needs.'),
('SR062', 400, 'The request has both a token and an API key.', 'Leave out Authorization or X-API-Key.'),
('SR065', 401, 'The tracker key is not valid.', 'It may have been removed. Add a tracker and open its set-up link on the phone.'),
('SR066', 503, 'The tracker sends too many messages.', 'Send this message again after Retry-After.'),
('SR070', 429, 'Too many requests.', 'Wait as many seconds as Retry-After says.'),
('SR080', 422, 'This Idempotency-Key was used for another request.', 'Make a new key for each request.'),
('SR081', 400, 'The Idempotency-Key cannot be used.', 'Sign in, and send 1 to 200 printable characters.'),
('SR082', 400, 'The X-Consistency-Token cannot be read.', 'Send the token of an earlier response unchanged, or none.'),
('SR083', 410, 'The walk or place of this request has been deleted since.', 'Do not send the request again.'),
('SR090', 404, 'You have no such alert.', 'Check the alert id, and that you are signed in to the right account.'),
('SR091', 409, 'This alert id belongs to another alert.', 'Make a new UUID for each alert.'),
('SR092', 409, 'The alert has ended.', 'If help is still needed, raise a new alert or call the emergency number.'),
('SR093', 403, 'The code to cancel the alert is wrong.', 'Send the code you chose. After five wrong codes, no code is accepted for a while.'),
('SR094', 404, 'This walk is not watched.', 'Call watch_journey first.'),
('SR095', 409, 'The walk has ended.', 'Start a new walk.'),
('SR096', 404, 'This link no longer works.', 'Ask the walker for another.'),
('SR097', 422, 'You have reached the limit for items of this kind.', 'Remove one first.'),
('SR098', 400, 'This address cannot be used.', 'Send an https address on the public internet.'),
('SR099', 403, 'The signature of the provider callback is wrong.', 'Check that the provider and this server use the same secret and public URL.'),
('SR100', 404, 'There is no such report.', 'Reports expire after 7 days. my_reports lists yours.'),
('SR101', 400, 'A time has no time zone.', 'Write it as 2026-12-31T23:30:00+01:00, or with Z at the end for UTC.'),
('SR102', 400, 'The arguments of a POST belong in its body, not in the URL.', 'Send them as one JSON object.'),
('SR103', 400, 'A call with a cancel code or duress code cannot be a dry run.', 'Leave out the header Prefer: tx=rollback.')
on conflict (code) do update set
    http_status = excluded.http_status, message = excluded.message, hint = excluded.hint;
