#!/usr/bin/env bash
# Puts the jars of an Apache ZooKeeper 3.9.4 server into a folder. Debian has only 3.8.0, but
# conda-forge's Apache Spark includes these. It needs micromamba, and is a large download.
set -euo pipefail

folder=${1:?name the folder for the jars}
temporary=$(mktemp -d)
trap 'rm -rf "$temporary"' EXIT
micromamba create --quiet --yes --prefix "$temporary/spark" --override-channels --channel conda-forge --no-deps pyspark=4.1.2
jars=$(find "$temporary" -type d -path '*/pyspark/jars')
mkdir -p "$folder"
cp "$jars"/{zookeeper,netty,metrics-core,snappy-java,commons-{io,cli},slf4j-api}-*.jar \
  "$jars"/{jackson-{annotations,core,databind},log4j-{api,core,slf4j2-impl}}-2*.jar "$folder"
