# One image for every program: docs/how-to/run-it-on-one-machine.md#run-it-in-a-container
ARG BASE=docker.io/library/debian:bookworm-slim
FROM $BASE

# PostgreSQL, Redis and nginx, for `saferoute run all`. Workers also need pg_dump.
COPY deploy/local/packages.sh /tmp/
RUN bash /tmp/packages.sh run \
    && apt-get install --yes --no-install-recommends ca-certificates \
    && rm -rf /tmp/packages.sh /var/lib/apt/lists/* /var/cache/apt/archives/*.deb \
    && useradd --system --uid 990 --user-group --home-dir /data saferoute \
    && install -d -o saferoute -g saferoute /data

WORKDIR /opt/saferoute
# Behind a proxy that inspects TLS: the path of its certificate during the build.
ARG PIP_CERT=/etc/ssl/certs/ca-certificates.crt
COPY requirements/runtime.lock requirements/
RUN python3 -m venv .venv && .venv/bin/pip install --quiet --no-cache-dir -r requirements/runtime.lock
COPY . .
# The browser libraries come from npm's own registry by default. A failed download must fail the build, because the
# layer would be cached, and user 990 cannot add them later.
ARG NPM_CONFIG_REGISTRY
RUN .venv/bin/pip install --quiet --no-cache-dir --no-deps --editable . \
    && .venv/bin/python -m common.browser_libraries \
    && .venv/bin/python -m compileall -q api common ops routing worker

ENV PATH=/opt/saferoute/.venv/bin:$PATH \
    LANG=C.UTF-8 \
    PYTHONUNBUFFERED=1 \
    SAFEROUTE_ENV_FILE=/data/saferoute/saferoute.env \
    SAFEROUTE_PLAYGROUND_HOST=0.0.0.0 \
    SAFEROUTE_ARCHIVE_DIRECTORY=/data/archive
USER 990:990
VOLUME /data
# The playground's port 18001 is left out, so that `docker run -P` does not open it to the network.
EXPOSE 18000
ENTRYPOINT ["saferoute"]
CMD ["run", "all", "--listen", "0.0.0.0"]
