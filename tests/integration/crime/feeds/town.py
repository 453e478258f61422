"""The made-up town of the feed tests, and queries for what has been imported."""

TOWN = (7.4, 43.7, 7.407, 43.707)
ROWS = [
    {
        "case_number": f"C{n}",
        "occurred": f"2024-05-{1 + n % 28:02} {n % 24:02}:{n % 59:02}:00",
        "offence": ("Robbery", "Theft", "Assault")[n % 3],
        "lon": f"{7.4 + n % 83 / 12007:.6f}",
        "lat": f"{43.7 + n % 79 / 11003:.6f}",
    }
    for n in range(120)
]
# Leave out the running number of rows that share an id, which depends on how they are written.
CRIMES = """
select split_part(source_id, '#', 1), occurred_at, time_precision, category, geom::text
from core.crime_data order by 1, 2, 3, 4, 5
"""
WRITTEN = """
select array(select xmin::text from core.crime_data order by source_id),
    array(select xmin::text from core.cities), (select count(*) from core.crime_loads)
"""
