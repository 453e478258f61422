-- migration: data slow
-- also applied as sha256:ed1699ddebf53b8207355812b01aade22cd617c5e21640be53a439a4d3b134d8
-- Validate the widened check here, where readers and writers do not wait for it.

alter table core.notification_endpoints validate constraint notification_endpoints_channel_check;
