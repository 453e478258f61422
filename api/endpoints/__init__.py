"""The routes other than `/rpc` and the OpenAPI document."""
