// Prints each leader that the detector of mesos-go finds. The argument is the URL of ZooKeeper.
package main

import (
	"fmt"
	"log"
	"os"
	"time"

	"github.com/mesos/mesos-go/api/v0/detector"
	"github.com/mesos/mesos-go/api/v0/detector/zoo"
	"github.com/mesos/mesos-go/api/v0/mesosproto"
)

func main() {
	masters, err := detector.New(os.Args[1], zoo.MinCyclePeriod(100*time.Millisecond))
	if err != nil {
		log.Fatal(err)
	}
	err = masters.Detect(detector.OnMasterChanged(func(leader *mesosproto.MasterInfo) {
		fmt.Printf("leader %s\n", leader.GetPid())
	}))
	if err != nil {
		log.Fatal(err)
	}
	<-masters.Done()
}
