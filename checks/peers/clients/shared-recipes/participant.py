"""Runs recipes with kazoo: participant.py CONNECT_STRING JOURNAL ROUNDS.
shared-recipes.spec.ts checks the journal.

kazoo's own names differ from Curator's, so its lock is told the names of the line that it stands in.
"""

import os
import random
import re
import sys
import time
import uuid

from kazoo.client import KazooClient
from kazoo.exceptions import NoNodeError
from kazoo.recipe.barrier import Barrier
from kazoo.recipe.election import Election
from kazoo.recipe.lock import Lock


def lock_of(own, others):
    """A kazoo lock with a given znode name, which also waits for znodes with other names."""

    class NamedLock(Lock):
        _NODE_NAME = own
        _EXCLUDE_NAMES = others

        def _get_predecessor(self, node):
            number = node[-10:]
            before = [
                child
                for child in self.client.get_children(self.path)
                if re.search(r"(%s)\d{10}$" % "|".join(others), child) and child[-10:] < number
            ]
            return max(before, key=lambda child: child[-10:], default=None)

    return NamedLock


MUTEX = lock_of("lock-", ["lock-"])
READ = lock_of("__READ__", ["__WRIT__"])
WRITE = lock_of("__WRIT__", ["__READ__", "__WRIT__"])
LATCH = lock_of("latch-", ["latch-"])


class Permits:
    """Curator's semaphore on kazoo: the lock holder takes a lease as soon as one is free."""

    def __init__(self, client, path, permits):
        self.client, self.path, self.permits = client, path, permits

    def __enter__(self):
        with MUTEX(self.client, self.path + "/locks"):
            name = "%s/leases/%slease-" % (self.path, uuid.uuid4().hex)
            self.lease = self.client.create(name, ephemeral=True, sequence=True, makepath=True)
            while len(self.client.get_children(self.path + "/leases")) > self.permits:
                time.sleep(0.005)

    def __exit__(self, *_):
        self.client.delete(self.lease)


class Items:
    """ZooKeeper's queue recipe on kazoo."""

    def __init__(self, client, path):
        self.client, self.path = client, path

    def put(self, data):
        self.client.create(self.path + "/qn-", data, sequence=True, makepath=True)

    def take(self):
        while True:
            for name in sorted(name for name in self.client.get_children(self.path) if name.startswith("qn-")):
                try:
                    data, _ = self.client.get(self.path + "/" + name)
                    self.client.delete(self.path + "/" + name)
                    return data
                except NoNodeError:
                    pass
            time.sleep(0.005)


hosts, journal, rounds = sys.argv[1], os.open(sys.argv[2], os.O_WRONLY | os.O_APPEND), int(sys.argv[3])


def note(recipe, what):
    """Appends a line. All participants share the file, so it shows the order of their actions."""
    os.write(journal, ("kazoo %s %s\n" % (recipe, what)).encode())


def hold(recipe, how):
    note(recipe, "in " + how)
    time.sleep(random.random() / 100)
    note(recipe, "out " + how)


def meet(recipe):
    """Waits until all three programs reach a recipe, so that they contend for it."""
    note(recipe, "begins")
    while True:
        with open(sys.argv[2]) as lines:
            if lines.read().count(" %s begins\n" % recipe) == 3:
                return
        time.sleep(0.005)


client = KazooClient(hosts=hosts, timeout=10.0)
client.start(timeout=10)
meet("lock")
for _ in range(rounds):
    with MUTEX(client, "/lock"):
        hold("lock", "write")
meet("read-write")
for _ in range(rounds):
    side, how = random.choice(((READ, "read"), (WRITE, "write")))
    with side(client, "/read-write"):
        hold("read-write", how)
meet("semaphore")
for _ in range(rounds):
    with Permits(client, "/semaphore", 2):
        hold("semaphore", "permit")
for recipe, kind in (("selector", MUTEX), ("latch", LATCH)):
    meet(recipe)
    for _ in range(rounds):
        election = Election(client, "/" + recipe, "kazoo")
        election.lock = kind(client, "/" + recipe, "kazoo")
        election.run(hold, recipe, "write")

Barrier(client, "/barrier").wait()
note("barrier", "passed")

queue = Items(client, "/queue/items")
for number in range(rounds):
    item = "kazoo-%d" % number
    note("queue", "put " + item)
    queue.put(item.encode())
    note("queue", "took " + queue.take().decode())
client.stop()
client.close()
