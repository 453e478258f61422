"""Import of addresses, named places and the base map from an OSM file."""
