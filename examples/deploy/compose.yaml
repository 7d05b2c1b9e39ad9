# Three servers on one machine, to try an ensemble:
#   docker compose --file examples/deploy/compose.yaml up
# Clients connect to 127.0.0.1:2181,127.0.0.1:2182,127.0.0.1:2183.
x-server: &server # Each service gets a tag of its own. Builds that write one tag at the same time fail.
  build:
    context: ../..
    dockerfile: examples/deploy/Dockerfile
  restart: unless-stopped
  # A leader hands over to a follower before it ends.
  stop_grace_period: 30s

x-environment: &environment
  ZOO_SERVERS: server.1=zoo1:2888:3888;2181 server.2=zoo2:2888:3888;2181 server.3=zoo3:2888:3888;2181
  # Only these three servers reach the network of this file. Elsewhere use sslQuorum.
  ZOO_CFG_EXTRA: quorate.insecurePeers=true

services:
  zoo1:
    <<: *server
    hostname: zoo1
    ports: ["127.0.0.1:2181:2181"]
    volumes: ["zoo1:/data"]
    environment:
      <<: *environment
      ZOO_MY_ID: 1
  zoo2:
    <<: *server
    hostname: zoo2
    ports: ["127.0.0.1:2182:2181"]
    volumes: ["zoo2:/data"]
    environment:
      <<: *environment
      ZOO_MY_ID: 2
  zoo3:
    <<: *server
    hostname: zoo3
    ports: ["127.0.0.1:2183:2181"]
    volumes: ["zoo3:/data"]
    environment:
      <<: *environment
      ZOO_MY_ID: 3

volumes:
  zoo1:
  zoo2:
  zoo3:
