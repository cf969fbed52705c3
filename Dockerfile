# docker build --tag windrose .
FROM docker.io/library/node:26-bookworm AS build
WORKDIR /source
COPY . .
RUN node scripts/release/lay-out-image.mjs /image

FROM docker.io/library/node:26-bookworm-slim
# With the capability, the image's user may listen on port 53, also in the network of the host.
RUN apt-get update && apt-get install --yes --no-install-recommends libcap2-bin && rm -rf /var/lib/apt/lists/* \
  && setcap cap_net_bind_service=ep /usr/local/bin/node \
  && groupadd --gid 65532 windrose \
  && useradd --uid 65532 --gid 65532 --no-log-init --home-dir /var/lib/windrose --shell /usr/sbin/nologin windrose \
  && install --directory --owner windrose --group windrose /var/lib/windrose
COPY --from=build /image /

# "npm run release" reads these lines too, for the smaller images that it makes without a container engine.
USER 65532:65532
EXPOSE 53/udp 53/tcp
VOLUME /var/lib/windrose
ENTRYPOINT ["/usr/bin/windrose"]
CMD ["serve", "--config", "/etc/windrose/windrose.yaml"]
