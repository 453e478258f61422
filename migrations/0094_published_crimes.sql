-- migration: data slow
-- also applied as sha256:e0f5883e6c4d5233df5b36a536267cbdea651b97e86f01ddccdd40573994853b
-- Fill the analysts' copy of the crimes. Imports wait meanwhile, but no call does.
select core.publish_crimes();

analyze core.published_crimes, core.crime_categories;
