#!/bin/sh
# Writes zoo.cfg and myid from the environment variables of ZooKeeper's official image, unless
# the files exist. Then runs its arguments, or the server.
set -eu

config=$ZOO_CONF_DIR/zoo.cfg
if [ ! -e "$config" ]; then
  {
    echo "dataDir=$ZOO_DATA_DIR"
    # The official image keeps its log there, and `quorate serve --import` must read it.
    [ ! -d "$ZOO_DATA_LOG_DIR/version-2" ] || echo "dataLogDir=$ZOO_DATA_LOG_DIR"
    echo "tickTime=$ZOO_TICK_TIME"
    echo "initLimit=$ZOO_INIT_LIMIT"
    echo "syncLimit=$ZOO_SYNC_LIMIT"
    echo "maxClientCnxns=$ZOO_MAX_CLIENT_CNXNS"
    echo "admin.enableServer=$ZOO_ADMINSERVER_ENABLED"
    echo "standaloneEnabled=${ZOO_STANDALONE_ENABLED:-true}"
    [ -z "${ZOO_4LW_COMMANDS_WHITELIST:-}" ] || echo "4lw.commands.whitelist=$ZOO_4LW_COMMANDS_WHITELIST"
    # A server of ZOO_SERVERS may name the port for clients after a semicolon.
    case ${ZOO_SERVERS:-} in
      *\;*) ;;
      *) echo "clientPort=2181" ;;
    esac
    # These variables hold several lines, separated by spaces.
    for line in ${ZOO_SERVERS:-} ${ZOO_CFG_EXTRA:-}; do echo "$line"; done
  } >"$config.new"
  mv "$config.new" "$config"
fi
[ -e "$ZOO_DATA_DIR/myid" ] || echo "${ZOO_MY_ID:-1}" >"$ZOO_DATA_DIR/myid"

[ $# -gt 0 ] || set -- quorate serve "$config"
exec "$@"
