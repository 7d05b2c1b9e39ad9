// One of three processes of hashicorp/raft over TCP, with its Bolt store.
// bench/src/machines/group.ts describes the arguments, the input and the output.
package main

import (
	"bufio"
	"encoding/binary"
	"fmt"
	"io"
	"log"
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb"
)

// The largest batch that the library allows. Its default is 64.
const batchMax = 1024

// A tally is the state machine: the number of bytes in all commands.
type tally uint64

func (t *tally) Apply(entry *raft.Log) interface{} {
	*t += tally(len(entry.Data))
	return *t
}

func (t *tally) Snapshot() (raft.FSMSnapshot, error) { return snapshot(*t), nil }

func (t *tally) Restore(from io.ReadCloser) error { return binary.Read(from, binary.BigEndian, t) }

type snapshot uint64

func (s snapshot) Persist(sink raft.SnapshotSink) error {
	check(binary.Write(sink, binary.BigEndian, s))
	return sink.Close()
}

func (snapshot) Release() {}

func main() {
	sid, err := strconv.Atoi(os.Args[1])
	check(err)
	node := start(sid, os.Args[2], os.Args[3:])
	for node.Leader() == "" {
		time.Sleep(10 * time.Millisecond)
	}
	fmt.Println("ready")
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var bytes, outstanding, ms int
		_, err := fmt.Sscan(lines.Text(), &bytes, &outstanding, &ms)
		check(err)
		if node.State() == raft.Leader {
			fmt.Println(measure(node, make([]byte, bytes), outstanding, time.Duration(ms)*time.Millisecond))
		} else {
			fmt.Println(0)
		}
	}
}

func start(sid int, dir string, addresses []string) *raft.Raft {
	config := raft.DefaultConfig()
	config.LocalID = raft.ServerID(addresses[sid-1])
	config.MaxAppendEntries = batchMax
	config.LeaderLeaseTimeout = config.HeartbeatTimeout
	config.LogOutput = io.Discard
	store, err := raftboltdb.NewBoltStore(filepath.Join(dir, "raft.db"))
	check(err)
	cache, err := raft.NewLogCache(4*batchMax, store)
	check(err)
	snapshots, err := raft.NewFileSnapshotStore(dir, 2, io.Discard)
	check(err)
	transport, err := raft.NewTCPTransport(addresses[sid-1], nil, 3, 10*time.Second, io.Discard)
	check(err)
	var members raft.Configuration
	for _, address := range addresses {
		members.Servers = append(members.Servers, raft.Server{ID: raft.ServerID(address), Address: raft.ServerAddress(address)})
	}
	check(raft.BootstrapCluster(config, cache, store, snapshots, transport, members))
	node, err := raft.NewRaft(config, new(tally), cache, store, snapshots, transport)
	check(err)
	return node
}

// Returns the commands per second of callers that each wait for one result at a time.
// It returns 0 if a command fails, as it does when the leader changes.
func measure(node *raft.Raft, command []byte, callers int, length time.Duration) float64 {
	var applied, failed atomic.Int64
	var running sync.WaitGroup
	began := time.Now()
	running.Add(callers)
	for i := 0; i < callers; i++ {
		go func() {
			defer running.Done()
			for time.Since(began) < length {
				if node.Apply(command, 0).Error() != nil {
					failed.Add(1)
					return
				}
				applied.Add(1)
			}
		}()
	}
	running.Wait()
	if failed.Load() > 0 {
		return 0
	}
	return float64(applied.Load()) / time.Since(began).Seconds()
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
