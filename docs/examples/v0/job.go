// A framework with the v0 driver of mesos-go. It runs a command several times, and fails if a task does.
package main

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"log"
	"net"
	"os"

	"github.com/gogo/protobuf/proto"
	"github.com/mesos/mesos-go/api/v0/auth"
	"github.com/mesos/mesos-go/api/v0/auth/sasl"
	_ "github.com/mesos/mesos-go/api/v0/auth/sasl/mech/crammd5"
	mesos "github.com/mesos/mesos-go/api/v0/mesosproto"
	util "github.com/mesos/mesos-go/api/v0/mesosutil"
	"github.com/mesos/mesos-go/api/v0/scheduler"
)

const taskCpus, taskMem = 0.1, 32

var (
	master     = flag.String("master", "127.0.0.1:5050", "HOST:PORT or zk://HOST:PORT/PATH")
	ip         = flag.String("ip", "127.0.0.1", "address at which the master reaches this program")
	credential = flag.String("credential", "", "JSON file with a principal and its secret")
	command    = flag.String("command", "echo hello", "shell command of each task")
	tasks      = flag.Int("tasks", 3, "number of tasks")
)

type driver = scheduler.SchedulerDriver

type job struct {
	launched, finished int
	running            map[string]bool
}

func (j *job) Registered(d driver, _ *mesos.FrameworkID, leader *mesos.MasterInfo) {
	j.Reregistered(d, leader)
}

// A launch can be lost with a master, so ask the new one about each task.
func (j *job) Reregistered(d driver, leader *mesos.MasterInfo) {
	fmt.Println("registered with", leader.GetPid())
	for name := range j.running {
		d.ReconcileTasks([]*mesos.TaskStatus{util.NewTaskStatus(util.NewTaskID(name), mesos.TaskState_TASK_STAGING)})
	}
}

func (j *job) ResourceOffers(d driver, offers []*mesos.Offer) {
	for _, offer := range offers {
		free := map[string]float64{}
		for _, resource := range offer.Resources {
			free[resource.GetName()] += resource.GetScalar().GetValue()
		}
		var launches []*mesos.TaskInfo
		for ; j.launched < *tasks && free["cpus"] >= taskCpus && free["mem"] >= taskMem; j.launched++ {
			free["cpus"] -= taskCpus
			free["mem"] -= taskMem
			name := fmt.Sprint("task-", j.launched)
			task := util.NewTaskInfo(name, util.NewTaskID(name), offer.SlaveId,
				[]*mesos.Resource{util.NewScalarResource("cpus", taskCpus), util.NewScalarResource("mem", taskMem)})
			task.Command = util.NewCommandInfo(*command)
			launches = append(launches, task)
			j.running[name] = true
		}
		// Without tasks this declines the offer. Without filters the driver would send nothing.
		d.LaunchTasks([]*mesos.OfferID{offer.Id}, launches, &mesos.Filters{})
	}
}

func (j *job) StatusUpdate(d driver, status *mesos.TaskStatus) {
	name := status.TaskId.GetValue()
	if !j.running[name] { // An update can come twice.
		return
	}
	switch status.GetState() {
	case mesos.TaskState_TASK_STAGING, mesos.TaskState_TASK_STARTING, mesos.TaskState_TASK_RUNNING:
	case mesos.TaskState_TASK_FINISHED:
		delete(j.running, name)
		if j.finished++; j.finished == *tasks {
			d.Stop(false)
		}
	default:
		fmt.Println(name, status.GetState(), status.GetMessage())
		d.Stop(false)
	}
}

func (*job) Error(_ driver, message string) { log.Fatal(message) }

func (*job) Disconnected(driver)                                                {}
func (*job) OfferRescinded(driver, *mesos.OfferID)                              {}
func (*job) FrameworkMessage(driver, *mesos.ExecutorID, *mesos.SlaveID, string) {}
func (*job) SlaveLost(driver, *mesos.SlaveID)                                   {}
func (*job) ExecutorLost(driver, *mesos.ExecutorID, *mesos.SlaveID, int)        {}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func main() {
	flag.Parse()
	log.SetFlags(0)
	address := net.ParseIP(*ip)
	if address == nil || *tasks < 1 {
		log.Fatal("expected an IP address in -ip, and at least 1 in -tasks")
	}
	work := &job{running: map[string]bool{}}
	config := scheduler.DriverConfig{
		Scheduler:        work,
		Framework:        &mesos.FrameworkInfo{Name: proto.String("job"), FailoverTimeout: proto.Float64(60)},
		Master:           *master,
		BindingAddress:   address,
		HostnameOverride: *ip,
		WithAuthContext: func(ctx context.Context) context.Context {
			return sasl.WithBindingAddress(auth.WithLoginProvider(ctx, sasl.ProviderName), address)
		},
	}
	if *credential != "" {
		text, err := os.ReadFile(*credential)
		check(err)
		check(json.Unmarshal(text, &config.Credential))
	}
	d, err := scheduler.NewMesosSchedulerDriver(config)
	check(err)
	_, err = d.Run()
	check(err)
	fmt.Println(work.finished, "of", *tasks, "tasks finished")
	if work.finished < *tasks {
		os.Exit(1)
	}
}
