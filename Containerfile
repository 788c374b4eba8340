# The Rehome image; see docs/reference/image.md. Podman and Buildah need `--format docker` to keep the health check.
ARG BASE_IMAGE=docker.io/library/debian:bookworm-slim

# `make image` puts a package at the top of the context. Without one, it is compiled here.
FROM $BASE_IMAGE AS package
COPY . /source
WORKDIR /source
RUN if ! cp rehome_*.deb /rehome.deb 2>/dev/null; then \
        scripts/setup --build && \
        apt-get install -qy --no-install-recommends default-jdk-headless && \
        make deb && cp build/rehome_*.deb /rehome.deb; \
    fi

FROM $BASE_IMAGE
LABEL org.opencontainers.image.title="Rehome" \
      org.opencontainers.image.description="A virtual CallManager cluster for failover tests"
COPY --from=package /rehome.deb /tmp/
# Any user ID can write to /work and /shared, so that --user works.
RUN apt-get update -q && \
    DEBIAN_FRONTEND=noninteractive apt-get install -qy --no-install-recommends /tmp/rehome.deb openssl tini && \
    apt-get clean && rm -rf /tmp/rehome.deb /var/lib/apt/lists/* && \
    useradd --uid 1000 --user-group --home-dir /work --shell /bin/bash rehome && \
    install -d -o rehome -g rehome -m 777 /work /shared
COPY packaging/container/rehome-entry packaging/container/rehome-health /usr/local/bin/
ENV LANG=C.UTF-8 REHOME_RELAY_ADDRESS=localhost REHOME_CONSOLE_ADDRESS=localhost
USER 1000:1000
WORKDIR /work
EXPOSE 2750 8080
HEALTHCHECK --interval=5s --timeout=20s --start-period=60s CMD ["rehome-health"]
ENTRYPOINT ["tini", "-s", "--", "rehome-entry"]
CMD ["up"]
