"""Import boundary files: wards, districts and other areas for analysts."""

from ops.loading.areas.command import import_areas

__all__ = ["import_areas"]
