"""Install, start, check and upgrade the platform, on one machine or on a cluster."""
