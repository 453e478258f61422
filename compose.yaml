# Try Safe Route on a Mac or on Windows: `docker compose up --build`, then open http://127.0.0.1:18001.
# This is the local profile, with its demo city and its settings for development. It is not for the internet.
services:
  saferoute:
    build:
      context: .
      # Mirrors are taken from your environment, if it names any.
      args:
        - PIP_INDEX_URL
        - NPM_CONFIG_REGISTRY
    ports:
      - "127.0.0.1:18000:18000"
      # The playground shows every sign-in code, so publish it only on 127.0.0.1.
      - "127.0.0.1:18001:18001"
    environment:
      # Some Linux guests on an Apple M4 report instructions that they lack, and OpenSSL would crash on those.
      OPENSSL_armcap: "0"
    volumes:
      - data:/data
    # PostgreSQL's parallel queries need more than the default of 64 MB.
    shm_size: 256mb
    stop_grace_period: 2m
    healthcheck:
      test: ["CMD", "saferoute", "stack", "status"]
      interval: 1m
      start_period: 5m

volumes:
  data:
