"""Import an OSM file as the walking network of a city."""
