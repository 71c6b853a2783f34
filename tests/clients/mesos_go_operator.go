// Makes each call that the operator client of mesos-go has. The argument is the URL.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strings"
	"time"

	mesos "github.com/mesos/mesos-go/api/v1/lib"
	"github.com/mesos/mesos-go/api/v1/lib/agent"
	agentcalls "github.com/mesos/mesos-go/api/v1/lib/agent/calls"
	"github.com/mesos/mesos-go/api/v1/lib/httpcli"
	"github.com/mesos/mesos-go/api/v1/lib/httpcli/httpagent"
	"github.com/mesos/mesos-go/api/v1/lib/httpcli/httpmaster"
	"github.com/mesos/mesos-go/api/v1/lib/maintenance"
	"github.com/mesos/mesos-go/api/v1/lib/master"
	"github.com/mesos/mesos-go/api/v1/lib/master/calls"
	"github.com/mesos/mesos-go/api/v1/lib/quota"
)

var sender = httpmaster.NewSender(httpcli.New(httpcli.Endpoint(os.Args[1])).Send)

func send(call *master.Call) mesos.Response {
	response, err := sender.Send(context.Background(), calls.NonStreaming(call))
	if err != nil {
		log.Fatal(call.Type, ": ", err)
	}
	return response
}

func get(call *master.Call) (answer master.Response) {
	response := send(call)
	defer response.Close()
	if err := response.Decode(&answer); err != nil || answer.Type.String() != call.Type.String() {
		log.Fatal(call.Type, ": ", answer.Type, " ", err)
	}
	return
}

func changeResources(agent mesos.AgentID) {
	role := "eng"
	send(calls.UpdateWeights(mesos.WeightInfo{Role: &role, Weight: 2.5}))
	fmt.Println("weight", get(calls.GetWeights()).GetWeights.WeightInfos[0].Weight)
	disk := mesos.Resource{Name: "disk", Type: mesos.SCALAR.Enum(), Scalar: &mesos.Value_Scalar{Value: 10}}
	send(calls.SetQuota(quota.QuotaRequest{Role: &role, Guarantee: []mesos.Resource{disk}}))
	info := get(calls.GetQuota()).GetQuota.Status.Infos[0]
	fmt.Println("quota", info.GetRole(), info.Guarantee[0].Scalar.Value)
	send(calls.RemoveQuota(role))
	disk.Role, disk.Reservation = &role, &mesos.Resource_ReservationInfo{}
	volume := disk
	volume.Disk = &mesos.Resource_DiskInfo{
		Persistence: &mesos.Resource_DiskInfo_Persistence{ID: "data"},
		Volume:      &mesos.Volume{ContainerPath: "data", Mode: mesos.RW.Enum()},
	}
	send(calls.ReserveResources(agent, disk))
	send(calls.CreateVolumes(agent, volume))
	send(calls.DestroyVolumes(agent, volume))
	send(calls.UnreserveResources(agent, disk))
}

// For a stream the client sends two Accept lines.
func execIn(task mesos.Task) {
	toAgent := httpagent.NewSender(httpcli.New(httpcli.Endpoint(strings.Replace(os.Args[1], "/api", "/slave(1)/api", 1))).Send)
	id := mesos.ContainerID{Value: "session", Parent: task.Statuses[len(task.Statuses)-1].ContainerStatus.ContainerID}
	command := "echo inside"
	call := agentcalls.LaunchNestedContainerSession(id, &mesos.CommandInfo{Value: &command}, nil)
	response, err := toAgent.Send(context.Background(), agentcalls.NonStreaming(call))
	if err != nil {
		log.Fatal(call.Type, ": ", err)
	}
	defer response.Close()
	for output := (agent.ProcessIO{}); response.Decode(&output) == nil; output.Reset() {
		fmt.Print(string(output.GetData().GetData()))
	}
}

func maintain(machine mesos.MachineID) {
	window := maintenance.Window{MachineIDs: []mesos.MachineID{machine}}
	window.Unavailability.Start.Nanoseconds = time.Now().UnixNano()
	send(calls.UpdateMaintenanceSchedule(maintenance.Schedule{Windows: []maintenance.Window{window}}))
	get(calls.GetMaintenanceSchedule())
	status := get(calls.GetMaintenanceStatus()).GetMaintenanceStatus.Status
	fmt.Println("draining", status.DrainingMachines[0].ID.GetHostname())
	send(calls.StartMaintenance(machine))
	send(calls.StopMaintenance(machine))
}

func main() {
	const sandbox = "/frameworks/f/executors/web/runs/latest"
	for _, call := range []*master.Call{calls.GetHealth(), calls.GetFlags(), calls.GetVersion(), calls.GetMetrics(nil),
		calls.GetLoggingLevel(), calls.ListFiles(sandbox), calls.GetAgents(), calls.GetFrameworks(),
		calls.GetExecutors(), calls.GetTasks(), calls.GetRoles(), calls.GetMaster()} {
		get(call)
	}
	send(calls.SetLoggingLevel(0, time.Second))
	state := get(calls.GetState()).GetState
	task, agent := state.GetTasks.Tasks[0], state.GetAgents.Agents[0].AgentInfo
	fmt.Println(task.Name, task.State, state.GetFrameworks.Frameworks[0].FrameworkInfo.Name, agent.Hostname)
	fmt.Print(string(get(calls.ReadFile(sandbox+"/stdout", 0)).ReadFile.Data))
	execIn(task)
	events := send(calls.Subscribe())
	changeResources(*agent.ID)
	maintain(mesos.MachineID{Hostname: &agent.Hostname})
	for event := (master.Event{}); event.Type != master.Event_AGENT_REMOVED; {
		if err := events.Decode(&event); err != nil {
			log.Fatal("SUBSCRIBE: ", err)
		}
		if event.Type != 9 { // HEARTBEAT, which is newer than this version of the client.
			fmt.Println(event.Type)
		}
	}
}
