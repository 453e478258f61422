-- Prices for forecasts, in US dollars. Every forecast points out prices that are older than a year.
create table if not exists core.plan_prices (
    provider text not null,
    item text not null check (item ~ '^[a-z][a-z0-9_]*$'),
    price numeric not null check (price >= 0),
    unit text not null,
    detail text not null,
    source text not null,
    as_of date not null,
    primary key (provider, item)
);
comment on table core.plan_prices is 'Prices of machines, disks, traffic, messages and models. Edit the rows to match what you pay.';
comment on column core.plan_prices.provider is 'The hosting provider (aws, gcp or hetzner), or * if the price does not depend on it.';
comment on column core.plan_prices.item is 'The name by which formulas in core.plan_quantities refer to the price.';
comment on column core.plan_prices.detail is 'The machine, region or tariff to which the price applies.';
comment on column core.plan_prices.as_of is 'The date on which the price was valid.';

insert into core.plan_prices (provider, item, price, unit, detail, source, as_of) values
('aws', 'core_month', 35.04, 'USD/core/month', 'm5.2xlarge, 8 vCPU, 32 GB, 0.384 an hour, us-east-1', 'list of aws.amazon.com/ec2/pricing', '2026-09-06'),
('aws', 'core_month_spot', 17.18, 'USD/core/month', 'm5.2xlarge, spot, 0.188 an hour', 'list of aws.amazon.com/ec2/spot/pricing', '2026-09-06'),
('aws', 'core_month_reserved', 23.83, 'USD/core/month', 'm5.2xlarge, one year, nothing upfront: 32 % less', 'list of aws.amazon.com/savingsplans', '2026-05-09'),
('aws', 'disk_gb_month', 0.08, 'USD/GB/month', 'gp3', 'list of aws.amazon.com/ebs/pricing', '2026-09-06'),
('aws', 'archive_gb_month', 0.0125, 'USD/GB/month', 'S3 Standard-IA', 'list of aws.amazon.com/s3/pricing', '2026-05-04'),
('aws', 'egress_gb', 0.09, 'USD/GB', 'the first 10 TB', 'list of aws.amazon.com/ec2/pricing', '2026-05-06'),
('aws', 'managed_core_month', 65, 'USD/core/month', 'RDS for PostgreSQL, db.m5.large, 2 vCPU, 8 GB, about 0.178 an hour', 'estimate: see aws.amazon.com/rds/pricing', '2026-06-01'),
('aws', 'managed_disk_gb_month', 0.115, 'USD/GB/month', 'RDS, gp3', 'aws.amazon.com/rds/pricing, as quoted by usage.ai', '2026-06-01'),
('aws', 'managed_redis_gb_month', 34, 'USD/GB/month', 'ElastiCache, two nodes of cache.t4g.small', 'estimate: see aws.amazon.com/elasticache/pricing', '2026-06-01'),
('gcp', 'core_month', 35.45, 'USD/core/month', 'n2-standard-8, 8 vCPU, 32 GB, 0.3885 an hour, us-east1', 'list of cloud.google.com/compute/all-pricing', '2026-09-06'),
('gcp', 'core_month_spot', 10.64, 'USD/core/month', 'n2-standard-8, spot: about 70 % less', 'estimate from cloud.google.com/spot-vms/pricing', '2026-09-06'),
('gcp', 'core_month_reserved', 24.82, 'USD/core/month', 'n2-standard-8, committed for a year: 30 % less', 'list of cloud.google.com/compute/all-pricing', '2026-05-09'),
('gcp', 'disk_gb_month', 0.1, 'USD/GB/month', 'pd-balanced', 'list of cloud.google.com/compute/disks-image-pricing', '2026-09-06'),
('gcp', 'archive_gb_month', 0.01, 'USD/GB/month', 'Nearline', 'list of cloud.google.com/storage/pricing', '2026-05-04'),
('gcp', 'egress_gb', 0.11, 'USD/GB', '1 to 10 TB', 'list of cloud.google.com/vpc/network-pricing', '2026-05-06'),
('gcp', 'managed_core_month', 50.59, 'USD/core/month', 'Cloud SQL Enterprise, a vCPU at 0.0413 and 4 GB at 0.007 an hour, us-central1', 'cloud.google.com/sql/pricing, as quoted by usage.ai', '2026-05-01'),
('gcp', 'managed_disk_gb_month', 0.17, 'USD/GB/month', 'Cloud SQL, SSD', 'estimate: see cloud.google.com/sql/pricing', '2026-05-01'),
('gcp', 'managed_redis_gb_month', 47, 'USD/GB/month', 'Memorystore, standard tier', 'estimate: see cloud.google.com/memorystore', '2026-05-01'),
('hetzner', 'core_month', 20.4, 'USD/core/month', 'ccx33, 8 dedicated vCPU, 32 GB, 138.99 EUR a month, at 1.174 USD', 'hetzner.com/cloud, as quoted in autumn 2026', '2026-09-01'),
('hetzner', 'core_month_spot', 20.4, 'USD/core/month', 'not offered, so the usual price', 'hetzner.com/cloud, as quoted in autumn 2026', '2026-09-01'),
('hetzner', 'core_month_reserved', 20.4, 'USD/core/month', 'not offered, so the usual price', 'hetzner.com/cloud, as quoted in autumn 2026', '2026-09-01'),
('hetzner', 'disk_gb_month', 0.067, 'USD/GB/month', 'volumes, 0.0572 EUR', 'hetzner.com/cloud, as quoted in autumn 2026', '2026-09-01'),
('hetzner', 'archive_gb_month', 0.0064, 'USD/GB/month', 'object storage', 'estimate from hetzner.com/storage', '2026-01-15'),
('hetzner', 'egress_gb', 0.0012, 'USD/GB', '1 EUR a TB beyond the 20 TB that each server has', 'list of hetzner.com/cloud', '2026-01-15'),
('*', 'sms_us', 0.0118, 'USD/part', 'Twilio, long code, with the fee of a carrier', 'list of twilio.com/en-us/sms/pricing/us', '2026-04-30'),
('*', 'sms_gb', 0.05, 'USD/part', 'Twilio, long code', 'estimate, as core.message_costs: ask your provider', '2026-12-20'),
('*', 'sms_de', 0.1, 'USD/part', 'Twilio, long code', 'estimate, as core.message_costs: ask your provider', '2026-12-20'),
('*', 'sms_in', 0.1, 'USD/part', 'Twilio, from abroad', 'estimate, as core.message_costs: ask your provider', '2026-12-20'),
('*', 'voice_minute', 0.05, 'USD/call', 'Twilio, a call of a minute to a mobile phone', 'estimate: ask your provider', '2026-12-20'),
('*', 'person_month', 9000, 'USD/month', 'an engineer, with what an employer pays besides', 'assumption: put in what you pay', '2026-12-20'),
('*', 'ai_light_input', 0.3, 'USD/million tokens', 'gemini-3.5-flash-lite', 'genai-prices 0.4.0', '2026-12-20'),
('*', 'ai_light_output', 2.5, 'USD/million tokens', 'gemini-3.5-flash-lite', 'genai-prices 0.4.0', '2026-12-20'),
('*', 'ai_strong_input', 0.75, 'USD/million tokens', 'gemini-3.8-flash', 'genai-prices 0.4.0', '2026-12-20'),
('*', 'ai_strong_output', 3.75, 'USD/million tokens', 'gemini-3.8-flash', 'genai-prices 0.4.0', '2026-12-20')
on conflict (provider, item) do nothing;

create table if not exists core.plan_model_prices (
    item text not null,
    model text not null,
    valid daterange not null,
    price numeric not null check (price >= 0),
    primary key (item, model, valid)
);
comment on table core.plan_model_prices is 'The list prices of those default language models for which a change has been announced. Each upgrade replaces the rows, so enter your own prices in core.plan_prices.';
comment on column core.plan_model_prices.valid is 'The days on which the price applies.';
delete from core.plan_model_prices;
insert into core.plan_model_prices (item, model, valid, price) values
('ai_strong_input', 'gemini-3.8-flash', '(,2027-01-01)', 0.75),
('ai_strong_input', 'gemini-3.8-flash', '[2027-01-01,)', 1.5),
('ai_strong_output', 'gemini-3.8-flash', '(,2027-01-01)', 3.75),
('ai_strong_output', 'gemini-3.8-flash', '[2027-01-01,)', 7.5);
