"""Readers for the files that people have: text, workbooks and GIS files, packed or not."""
