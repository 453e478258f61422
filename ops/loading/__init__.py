"""Load cities: their streets, places and crimes, from files or from feeds."""
