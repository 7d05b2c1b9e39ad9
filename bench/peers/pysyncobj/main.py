"""One of three processes of PySyncObj over TCP, with its journal and its dump file.

The first argument is "single", "batched" or "flushed". bench/src/machines/group.ts describes the
other arguments, the input and the output.
"""
import os
import sys
import threading
import time

from pysyncobj import FAIL_REASON, SyncObj, SyncObjConf, replicated
from pysyncobj.journal import FileJournal
from pysyncobj.transport import TCPTransport

# SyncObjConf recommends batches for throughput, and none for the speed of a single request.
# Either way a commit waits for the leader's next period, so the default of 100 ms limits the rate.
PERIOD_SECONDS = 0.0002
IDLE_PERIOD_SECONDS = 0.1


class Tally(SyncObj):
    """The state machine: the number of bytes in all commands."""

    def __init__(self, own, others, conf):
        super().__init__(own, others, conf)
        self.bytes = 0

    @replicated
    def add(self, command):
        self.bytes += len(command)
        return self.bytes


def flush_before_sending():
    """Makes commands durable. The library writes its journal to a mapped file, and never flushes."""
    unflushed = set()
    add, send = FileJournal.add, TCPTransport.send

    def noting_add(journal, *entry):
        unflushed.add(journal)
        return add(journal, *entry)

    def flushing_send(transport, *message):
        while unflushed:
            unflushed.pop().flush()
        return send(transport, *message)

    FileJournal.add, TCPTransport.send = noting_add, flushing_send


def measure(tally, command, outstanding, seconds):
    """Returns the commands per second, or 0 if one fails, as it does when the leader changes."""
    errors = []
    finished = threading.Semaphore(0)
    began = time.monotonic()

    def on_result(_result, error):
        errors.append(error)
        if time.monotonic() < began + seconds:
            tally.add(command, callback=on_result)
        else:
            finished.release()

    for _ in range(outstanding):
        tally.add(command, callback=on_result)
    if not all(finished.acquire(timeout=seconds + 30) for _ in range(outstanding)):
        return 0
    elapsed = time.monotonic() - began
    return len(errors) / elapsed if set(errors) == {FAIL_REASON.SUCCESS} else 0


def main(variant, sid, folder, *addresses):
    if variant == "flushed":
        flush_before_sending()
    conf = SyncObjConf(
        journalFile=os.path.join(folder, "journal"),
        fullDumpFile=os.path.join(folder, "dump"),
        connectionRetryTime=0.2,
        # A busy machine must not cause elections.
        raftMinTimeout=2,
        raftMaxTimeout=3,
        # The defaults, 64 KiB and 5,000 entries, are small for 1,000 outstanding commands.
        sendBufferSize=2**20,
        recvBufferSize=2**20,
        logCompactionMinEntries=100_000,
        appendEntriesUseBatch=variant != "single",
    )
    own = addresses[int(sid) - 1]
    tally = Tally(own, [address for address in addresses if address != own], conf)
    while tally.getStatus()["leader"] is None:
        time.sleep(0.01)
    print("ready", flush=True)
    for line in sys.stdin:
        size, outstanding, ms = map(int, line.split())
        leads = tally.getStatus()["leader"] == tally.selfNode
        conf.appendEntriesPeriod = conf.autoTickPeriod = PERIOD_SECONDS
        time.sleep(IDLE_PERIOD_SECONDS)
        rate = measure(tally, bytes(size), outstanding, ms / 1000) if leads else 0
        # Short periods would take processor time from the other contenders.
        conf.appendEntriesPeriod = conf.autoTickPeriod = IDLE_PERIOD_SECONDS
        print(rate, flush=True)


main(*sys.argv[1:])
