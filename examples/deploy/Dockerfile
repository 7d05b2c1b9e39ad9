# A server of an ensemble. From the root of the repository:
#   docker build --file examples/deploy/Dockerfile --tag quorate .
FROM node:26-slim AS build
WORKDIR /src
COPY . .
RUN npm pack --pack-destination /tmp && \
    npm install --global --prefix /opt/quorate --omit dev /tmp/quorate-*.tgz

FROM node:26-slim
# The names and defaults of the official image of ZooKeeper.
ENV PATH=/opt/quorate/bin:$PATH \
    NODE_ENV=production \
    ZOO_CONF_DIR=/conf \
    ZOO_DATA_DIR=/data \
    ZOO_DATA_LOG_DIR=/datalog \
    ZOO_TICK_TIME=2000 \
    ZOO_INIT_LIMIT=5 \
    ZOO_SYNC_LIMIT=2 \
    ZOO_MAX_CLIENT_CNXNS=60 \
    ZOO_ADMINSERVER_ENABLED=true
COPY --from=build /opt/quorate /opt/quorate
COPY examples/deploy/docker-entrypoint.sh /
COPY examples/deploy/docker-healthcheck.mjs /opt/quorate/lib/
# The user `node` has uid 1000, like the user of the official image.
RUN mkdir /conf /data && chown node:node /conf /data
USER node
WORKDIR /data
VOLUME /data
EXPOSE 2181 2888 3888 8080
# The container is healthy while the server serves clients.
HEALTHCHECK --start-period=30s --interval=10s --timeout=5s \
    CMD ["node", "/opt/quorate/lib/docker-healthcheck.mjs"]
ENTRYPOINT ["/docker-entrypoint.sh"]
