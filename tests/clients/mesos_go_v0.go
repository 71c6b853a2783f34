// The v0 drivers of mesos-go. The scheduler prints its callbacks, and reads commands from its input.
// With -executor it is the executor of its tasks, which sends each message back.
package main

import (
	"bufio"
	"context"
	"flag"
	"fmt"
	"log"
	"net"
	"os"
	"strings"
	"time"

	"github.com/gogo/protobuf/proto"
	"github.com/mesos/mesos-go/api/v0/auth"
	"github.com/mesos/mesos-go/api/v0/auth/sasl"
	_ "github.com/mesos/mesos-go/api/v0/auth/sasl/mech/crammd5"
	"github.com/mesos/mesos-go/api/v0/executor"
	mesos "github.com/mesos/mesos-go/api/v0/mesosproto"
	util "github.com/mesos/mesos-go/api/v0/mesosutil"
	"github.com/mesos/mesos-go/api/v0/scheduler"
)

var (
	isExecutor = flag.Bool("executor", false, "")
	master     = flag.String("master", "", "")
	login      = flag.String("login", "", "PRINCIPAL:SECRET")
	formerID   = flag.String("id", "", "of the framework that it takes over")
	loopback   = net.ParseIP("127.0.0.1")
)

type driver = scheduler.SchedulerDriver

// It declines offers until a task waits in the channel.
type printer struct{ waiting chan *mesos.TaskInfo }

func (printer) Registered(_ driver, id *mesos.FrameworkID, leader *mesos.MasterInfo) {
	fmt.Println("registered", leader.GetPid(), id.GetValue())
}
func (printer) Reregistered(_ driver, leader *mesos.MasterInfo) {
	fmt.Println("reregistered", leader.GetPid())
}
func (printer) Disconnected(driver)                   { fmt.Println("disconnected") }
func (printer) OfferRescinded(driver, *mesos.OfferID) {}
func (printer) SlaveLost(_ driver, id *mesos.SlaveID) { fmt.Println("agent lost", id.GetValue()) }
func (printer) Error(_ driver, message string)        { fmt.Println("error", message) }

func (printer) StatusUpdate(_ driver, status *mesos.TaskStatus) {
	fmt.Println("update", status.TaskId.GetValue(), status.GetState(), status.GetSource(), status.SlaveId.GetValue(), status.GetMessage())
}

func (printer) FrameworkMessage(_ driver, _ *mesos.ExecutorID, _ *mesos.SlaveID, data string) {
	fmt.Println("message", data)
}

func (printer) ExecutorLost(_ driver, id *mesos.ExecutorID, _ *mesos.SlaveID, status int) {
	fmt.Println("executor lost", id.GetValue(), status)
}

func (p printer) ResourceOffers(d driver, offers []*mesos.Offer) {
	for _, offer := range offers {
		var tasks []*mesos.TaskInfo
		if len(p.waiting) > 0 {
			tasks = append(tasks, <-p.waiting)
			tasks[0].SlaveId = offer.SlaveId
		}
		d.LaunchTasks([]*mesos.OfferID{offer.Id}, tasks, &mesos.Filters{RefuseSeconds: proto.Float64(0.1)})
	}
}

func (p printer) obey(d driver, words []string) {
	executorID := util.NewExecutorID("echo")
	switch words[0] {
	case "launch": // TASK [COMMAND]
		task := util.NewTaskInfo(words[1], util.NewTaskID(words[1]), nil,
			[]*mesos.Resource{util.NewScalarResource("cpus", 0.1), util.NewScalarResource("mem", 32)})
		if len(words) > 2 {
			task.Command = util.NewCommandInfo(words[2])
		} else {
			task.Executor = util.NewExecutorInfo(executorID, util.NewCommandInfo("exec "+os.Args[0]+" -executor -logtostderr"))
		}
		p.waiting <- task
	case "kill": // TASK
		d.KillTask(util.NewTaskID(words[1]))
	case "reconcile": // TASK
		d.ReconcileTasks([]*mesos.TaskStatus{util.NewTaskStatus(util.NewTaskID(words[1]), mesos.TaskState_TASK_STAGING)})
	case "send": // AGENT TEXT
		d.SendFrameworkMessage(executorID, util.NewSlaveID(words[1]), words[2])
	case "stop":
		d.Stop(false)
	default:
		log.Fatal("no such command: ", words)
	}
}

type echo struct{}

func (echo) Registered(executor.ExecutorDriver, *mesos.ExecutorInfo, *mesos.FrameworkInfo, *mesos.SlaveInfo) {
}
func (echo) Reregistered(executor.ExecutorDriver, *mesos.SlaveInfo) { fmt.Println("reregistered") }
func (echo) Disconnected(executor.ExecutorDriver)                   { fmt.Println("disconnected") }
func (echo) Shutdown(executor.ExecutorDriver)                       {}
func (echo) Error(_ executor.ExecutorDriver, message string)        { log.Fatal(message) }

// A task finishes when the sandbox has a file with its name, which needs no agent.
func (echo) LaunchTask(d executor.ExecutorDriver, task *mesos.TaskInfo) {
	d.SendStatusUpdate(util.NewTaskStatus(task.TaskId, mesos.TaskState_TASK_RUNNING))
	go func() {
		for os.Remove(task.GetName()) != nil {
			time.Sleep(50 * time.Millisecond)
		}
		d.SendStatusUpdate(util.NewTaskStatus(task.TaskId, mesos.TaskState_TASK_FINISHED))
	}()
}

func (echo) KillTask(d executor.ExecutorDriver, id *mesos.TaskID) {
	d.SendStatusUpdate(util.NewTaskStatus(id, mesos.TaskState_TASK_KILLED))
}

func (echo) FrameworkMessage(d executor.ExecutorDriver, data string) {
	if data == "exit" {
		os.Exit(3)
	}
	d.SendFrameworkMessage(data)
}

// The driver does not notice that its agent is gone, and must not outlive the test.
func exitWithSandbox() {
	for range time.Tick(200 * time.Millisecond) {
		if _, err := os.Stat("stdout"); err != nil {
			os.Exit(0)
		}
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	flag.Parse()
	if *isExecutor {
		go exitWithSandbox()
		config := executor.DriverConfig{Executor: echo{}, BindingAddress: loopback, HostnameOverride: "localhost"}
		must(must(executor.NewMesosExecutorDriver(config)).Run())
		return
	}
	callbacks := printer{make(chan *mesos.TaskInfo, 16)}
	config := scheduler.DriverConfig{
		Scheduler:        callbacks,
		Framework:        &mesos.FrameworkInfo{Name: proto.String("go"), Checkpoint: proto.Bool(true), FailoverTimeout: proto.Float64(600)},
		Master:           *master,
		BindingAddress:   loopback,
		HostnameOverride: "localhost",
		WithAuthContext: func(ctx context.Context) context.Context {
			return sasl.WithBindingAddress(auth.WithLoginProvider(ctx, sasl.ProviderName), loopback)
		},
	}
	if principal, secret, found := strings.Cut(*login, ":"); found {
		config.Credential = &mesos.Credential{Principal: &principal, Secret: &secret}
	}
	if *formerID != "" {
		config.Framework.Id = util.NewFrameworkID(*formerID)
	}
	d := must(scheduler.NewMesosSchedulerDriver(config))
	must(d.Start())
	for input := bufio.NewScanner(os.Stdin); input.Scan(); {
		callbacks.obey(d, strings.SplitN(input.Text(), " ", 3))
	}
}
