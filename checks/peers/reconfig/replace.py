"""Replaces a server with kazoo. Arguments: address, credentials, joining line, leaving sid."""
import sys
from threading import Event
from unittest import TestCase

from kazoo.client import KazooClient
from kazoo.exceptions import BadArgumentsError, BadVersionError, NoAuthError

address, proof, joining, leaving = sys.argv[1:]
raises = TestCase().assertRaises
client = KazooClient(address)
client.start()
changed = Event()
_, before = client.get("/zookeeper/config", watch=lambda _: changed.set())

raises(NoAuthError, client.reconfig, joining, leaving, None)
client.add_auth("digest", proof)
raises(BadVersionError, client.reconfig, joining, leaving, None, from_config=5)
raises(BadArgumentsError, client.reconfig, "nonsense", None, None)

data, stat = client.reconfig(joining, leaving, None, from_config=before.mzxid)
assert data.decode().endswith(f"{joining}\nversion={stat.mzxid:x}"), data
assert client.get("/zookeeper/config") == (data, stat)
changed.wait()
client.set("/", b"")
client.stop()
