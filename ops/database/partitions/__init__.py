"""Maintain the partitioned tables: create, archive, drop and restore their partitions.

In this package, a "set" is a partitioned table, and a "period" is one of its time partitions. Each
period is subpartitioned by region (a geohash prefix) into "leaves". To "retire" a period is to
archive it to a file and drop it.
"""
