-- migration: data slow
-- also applied as sha256:a3a1409fd202ef66f275e757ac370e9dc44cbaaf01d0d91f97d041192067b956
-- Feeds from the catalogue get its corrections, unless an operator has changed them.
update core.feeds set time_zone = 'America/New_York' where time_zone is null and url like 'https://data.boston.gov/%b973d8cb-eeb2-4e7e-99da-c92938efc9c0%';
update core.feeds set time_zone = 'America/Denver' where time_zone is null and url like '%/ODC_CRIME_OFFENSES_P/FeatureServer/324';
update core.feeds set mapping = 'id=report,time=from_date,time_of_day=from_time,lon=location,lat=location,category=offense'
where url = 'https://data.kcmo.org/resource/f7wj-ckmw' and mapping = 'id=report_no,time=reported_date,lon=location,lat=location,category=offense';
update core.feeds set mapping = 'id=Report_Number,time=ReportedDate,time_of_day=ReportedTime,lon=XCOORD,lat=YCOORD,category=NIBRS_Coded_Offense'
where mapping = 'id=Report_Number,time=ReportedDate,lon=XCOORD,lat=YCOORD,category=NIBRS_Coded_Offense';
update core.feeds as f set url = 'https://data.sf.gov/resource/wg3w-h783'
where f.url = 'https://data.sfgov.org/resource/wg3w-h783'
    and not exists (select from core.feeds as o where o.city_id = f.city_id and o.url = 'https://data.sf.gov/resource/wg3w-h783');
update core.feeds set notice = 'This site provides applications using data that has been modified for use from its original source, www.cityofchicago.org, the official website of the City of Chicago. The City of Chicago makes no claims as to the content, accuracy, timeliness, or completeness of any of the data provided at this site. The data provided at this site is subject to change at any time. It is understood that the data provided at this site is being used at one''s own risk.'
where url like 'https://data.cityofchicago.org/%';
update core.feeds set notice = 'Contains public sector information licensed under the Open Government Licence v3.0.' where url like 'https://data.police.uk%';

-- The next refresh imports all rows again, which corrects their hours, their repeats and the covered area.
update core.feeds set version = null, digest = null where content = 'crimes';

insert into core.source_categories (source, category)
select distinct d.source, d.category from core.crime_data as d where d.source <> 'people'
on conflict do nothing;
