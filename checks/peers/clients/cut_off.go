// Updates its own ephemeral in a loop, and prints the start time of each successful update.
package main

import (
	"fmt"
	"io/ioutil"
	"log"
	"os"
	"strings"
	"time"

	"github.com/samuel/go-zookeeper/zk"
)

func main() {
	log.SetOutput(ioutil.Discard)
	client, _, err := zk.Connect(strings.Split(os.Args[1], ","), 6*time.Second)
	if err != nil {
		panic(err)
	}
	for err = zk.ErrNoServer; err != nil; time.Sleep(20 * time.Millisecond) {
		_, err = client.Create("/mine", nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll))
	}
	for ; ; time.Sleep(20 * time.Millisecond) {
		begun := time.Now().UnixNano() / 1e6
		_, err := client.Set("/mine", nil, -1)
		if err == nil {
			fmt.Println("changed", begun)
		} else if err != zk.ErrConnectionClosed && err != zk.ErrNoServer {
			fmt.Println("failed:", err)
		}
	}
}
