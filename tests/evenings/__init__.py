"""Seeded evenings, played against the real SQL and judged by the six promises."""
