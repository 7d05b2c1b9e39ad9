#!/bin/sh
# Copies the Go client with its tests from Debian's package into the folder that it is given.
set -e
package=src/github.com/samuel/go-zookeeper/zk
rm -rf "$1/gopath"
mkdir -p "$1/gopath/$package"
cp /usr/share/gocode/$package/*.go "$1/gopath/$package"
# The tests wait for a version with a date in ZooKeeper 3.4's format.
# Make them wait until the server serves instead.
perl -0pi -e 's/_, ok := FLWSrvr\(serverAddrs, time.Second\)/ok := true\n\t\tfor _, address := range serverAddrs {\n\t\t\tanswer, err := fourLetterWord(address, "srvr", time.Second)\n\t\t\tok = ok \&\& err == nil \&\& strings.Contains(string(answer), "Mode: ")\n\t\t}/' "$1/gopath/$package/server_help.go"
grep -q '"Mode: "' "$1/gopath/$package/server_help.go"
