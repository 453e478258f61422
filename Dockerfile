# One image for every program: docs/how-to/run-it-on-one-machine.md#run-it-in-a-container
ARG BASE=docker.io/library/python:3.14-slim-bookworm
FROM $BASE AS system

# apt may need a proxy's certificate before the package ca-certificates is there to install it.
COPY deploy/proxy-certificates /usr/local/share/ca-certificates
RUN chmod -R a+rX /usr/local/share/ca-certificates \
    && mkdir -p /etc/ssl/certs \
    && find /usr/local/share/ca-certificates -name '*.crt' -exec awk 1 {} + >>/etc/ssl/certs/ca-certificates.crt

# PostgreSQL, Redis and nginx, for `saferoute run all`. Workers also need pg_dump.
COPY deploy/local/packages.sh /tmp/
RUN bash /tmp/packages.sh run \
    && apt-get install --yes --no-install-recommends ca-certificates \
    && rm -rf /tmp/packages.sh /var/lib/apt/lists/* /var/cache/apt/archives/*.deb \
    && useradd --system --uid 990 --user-group --home-dir /data saferoute \
    && install -d -o saferoute -g saferoute /data

# A mirror's address may contain a password. The arguments of this stage stay out of the image's history.
FROM system AS build
WORKDIR /opt/saferoute
ARG PIP_INDEX_URL
# pip trusts only its own list of authorities unless it is given the system's.
ARG PIP_CERT=/etc/ssl/certs/ca-certificates.crt
COPY requirements/runtime.lock requirements/
RUN python3.14 -m venv .venv \
    && .venv/bin/pip install --quiet --no-cache-dir --require-hashes -r requirements/runtime.lock
COPY . .
# The browser libraries come from npm's own registry by default. A failed download must fail the build, because the
# layer would be cached, and user 990 cannot add them later.
ARG NPM_CONFIG_REGISTRY
RUN .venv/bin/pip install --quiet --no-cache-dir --no-deps --editable . \
    && .venv/bin/python -m common.browser_libraries \
    && .venv/bin/python -m compileall -q api common ops routing worker
# COPY keeps the modes of the clone, whose umask may hide the files from user 990.
RUN chmod -R a+rX ./*

FROM system
COPY --from=build /opt/saferoute /opt/saferoute
WORKDIR /opt/saferoute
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
