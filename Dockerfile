# The stage `build` makes the Debian package, and the last stage installs it. So the image has no compiler.
#   docker build -t settled .
#   ./dev package && docker build --build-context package=build/package -t settled .      without compiling again
FROM mambaorg/micromamba:2 AS micromamba

FROM debian:bookworm-slim AS build
ENV LANG=C.UTF-8
RUN apt-get update -q && apt-get install -y -q --no-install-recommends ca-certificates
COPY --from=micromamba /bin/micromamba /usr/local/bin/
WORKDIR /src
COPY dev ./
RUN ./dev tools
COPY . ./
# The commit that `settled --version` names. Git's history is not copied.
ARG SETTLED_COMMIT
RUN --mount=type=cache,target=/ccache CCACHE_DIR=/ccache ./dev package

FROM scratch AS package
COPY --from=build /src/build/package/ /

FROM debian:bookworm-slim
COPY --from=package / /tmp/package/
# A fixed user id, for volumes. Debian's PostgreSQL shall make no cluster of its own.
RUN groupadd --gid 10001 settled \
    && useradd --uid 10001 --gid 10001 --home-dir /var/lib/settled --no-create-home --shell /usr/sbin/nologin settled \
    && mkdir -p /etc/postgresql-common \
    && echo 'create_main_cluster = false' >/etc/postgresql-common/createcluster.conf \
    && apt-get update -q \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends \
         -o Dpkg::Options::=--force-confold /tmp/package/settled_*.deb \
    && rm -rf /tmp/package /var/lib/apt/lists/* /etc/ssl/private/ssl-cert-snakeoil.key
ENV SETTLED_STORAGE_DATA_DIR=/var/lib/settled \
    SETTLED_SERVER_HTTP_HOST=0.0.0.0 \
    SETTLED_SERVER_GRPC_PLAIN_TEXT=true \
    SETTLED_LOG_FORMAT=json \
    SETTLED_LOG_TO=stdout \
    LANG=C.UTF-8
USER 10001:10001
WORKDIR /var/lib/settled
VOLUME /var/lib/settled
EXPOSE 8086 50056
HEALTHCHECK --interval=10s --timeout=8s --start-period=60s CMD ["settlectl", "server", "ready"]
CMD ["settled"]
