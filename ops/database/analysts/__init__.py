"""Commands that refresh, document and export the views in the `analytics` schema."""
