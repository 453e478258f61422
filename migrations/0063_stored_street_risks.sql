-- migration: post
-- analytics.risk_by_street calculates these values, and nothing else reads them.
-- squawk-ignore ban-drop-table
drop table if exists core.street_risks;
