// A framework on the v0 driver of mesos-go that keeps four workers running, as the docs advise.
// With -mistake it reconciles only with an empty list.
package main

import (
	"flag"
	"fmt"
	"log"
	"net"
	"sync"
	"time"

	"github.com/gogo/protobuf/proto"
	_ "github.com/mesos/mesos-go/api/v0/detector/zoo"
	mesos "github.com/mesos/mesos-go/api/v0/mesosproto"
	util "github.com/mesos/mesos-go/api/v0/mesosutil"
	"github.com/mesos/mesos-go/api/v0/scheduler"
)

const count = 4

var (
	master  = flag.String("master", "", "")
	mistake = flag.Bool("mistake", false, "")
	needs   = []*mesos.Resource{util.NewScalarResource("cpus", 1), util.NewScalarResource("mem", 128)}
)

type driver = scheduler.SchedulerDriver

type workers struct {
	sync.Mutex
	agents        map[string]*mesos.SlaveID // By the id of the task.
	open          map[string]bool           // Tasks without an update since the registration.
	launched      int
	registrations int
}

func (*workers) Disconnected(driver)                                                {}
func (*workers) OfferRescinded(driver, *mesos.OfferID)                              {}
func (*workers) SlaveLost(driver, *mesos.SlaveID)                                   {}
func (*workers) FrameworkMessage(driver, *mesos.ExecutorID, *mesos.SlaveID, string) {}
func (*workers) ExecutorLost(driver, *mesos.ExecutorID, *mesos.SlaveID, int)        {}
func (*workers) Error(_ driver, message string)                                     { log.Fatal(message) }

func (w *workers) Registered(d driver, _ *mesos.FrameworkID, leader *mesos.MasterInfo) {
	w.Reregistered(d, leader)
}

func (w *workers) Reregistered(d driver, _ *mesos.MasterInfo) {
	w.Lock()
	defer w.Unlock()
	w.registrations++
	for task := range w.agents {
		w.open[task] = true
	}
	d.ReviveOffers()
	d.ReconcileTasks(nil)
	if !*mistake {
		w.askLater(d, w.registrations, 5*time.Second)
	}
}

func (w *workers) askLater(d driver, registration int, wait time.Duration) {
	time.AfterFunc(wait, func() {
		w.Lock()
		defer w.Unlock()
		if registration != w.registrations || len(w.open) == 0 {
			return
		}
		var tasks []*mesos.TaskStatus
		for task := range w.open {
			status := util.NewTaskStatus(util.NewTaskID(task), mesos.TaskState_TASK_STAGING)
			status.SlaveId = w.agents[task]
			tasks = append(tasks, status)
		}
		d.ReconcileTasks(tasks)
		w.askLater(d, registration, 2*wait)
	})
}

func fits(offer *mesos.Offer) bool {
	free := map[string]float64{}
	for _, resource := range offer.Resources {
		free[resource.GetName()] += resource.Scalar.GetValue()
	}
	for _, need := range needs {
		if free[need.GetName()] < need.Scalar.GetValue() {
			return false
		}
	}
	return true
}

func (w *workers) ResourceOffers(d driver, offers []*mesos.Offer) {
	w.Lock()
	defer w.Unlock()
	for _, offer := range offers {
		if len(w.agents) >= count || !fits(offer) {
			d.DeclineOffer(offer.Id, &mesos.Filters{RefuseSeconds: proto.Float64(600)})
			continue
		}
		w.launched++
		id := fmt.Sprint("worker-", w.launched)
		w.agents[id] = offer.SlaveId
		task := util.NewTaskInfo("worker", util.NewTaskID(id), offer.SlaveId, needs)
		task.Command = util.NewCommandInfo("sleep 86400")
		d.LaunchTasks([]*mesos.OfferID{offer.Id}, []*mesos.TaskInfo{task}, &mesos.Filters{})
	}
}

func (w *workers) StatusUpdate(d driver, status *mesos.TaskStatus) {
	w.Lock()
	defer w.Unlock()
	id := status.TaskId.GetValue()
	log.Println(id, status.GetState())
	delete(w.open, id)
	_, wanted := w.agents[id]
	switch status.GetState() {
	case mesos.TaskState_TASK_STAGING, mesos.TaskState_TASK_STARTING, mesos.TaskState_TASK_RUNNING:
		if !wanted {
			d.KillTask(status.TaskId) // It was lost and replaced, but it still runs.
		}
	default:
		if wanted {
			delete(w.agents, id)
			d.ReviveOffers()
		}
	}
}

func main() {
	flag.Parse()
	d, err := scheduler.NewMesosSchedulerDriver(scheduler.DriverConfig{
		Scheduler:        &workers{agents: map[string]*mesos.SlaveID{}, open: map[string]bool{}},
		Framework:        &mesos.FrameworkInfo{Name: proto.String("workers"), Checkpoint: proto.Bool(true), FailoverTimeout: proto.Float64(3600)},
		Master:           *master,
		BindingAddress:   net.ParseIP("127.0.0.1"),
		HostnameOverride: "localhost",
	})
	if err != nil {
		log.Fatal(err)
	}
	log.Fatal(d.Run())
}
