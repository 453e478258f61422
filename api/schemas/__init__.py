"""JSON Schemas of requests and responses, for the OpenAPI document and for paged lists."""
