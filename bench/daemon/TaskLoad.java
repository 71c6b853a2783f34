import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.mesos.MesosSchedulerDriver;
import org.apache.mesos.Protos;
import org.apache.mesos.Scheduler;
import org.apache.mesos.SchedulerDriver;

/**
 * The load of task_load.hpp through the JVM's driver. Arguments: the port and the number of tasks.
 *
 * <p>It runs twice and prints the seconds of each run. During the first the JVM compiles.
 */
public final class TaskLoad implements Scheduler {
  private final Protos.Filters noFilter = Protos.Filters.newBuilder().setRefuseSeconds(0).build();
  private final Protos.TaskInfo.Builder task =
      Protos.TaskInfo.newBuilder()
          .setName("task")
          .setCommand(Protos.CommandInfo.newBuilder().setValue("/bin/true"))
          .addResources(
              Protos.Resource.newBuilder()
                  .setName("cpus")
                  .setType(Protos.Value.Type.SCALAR)
                  .setScalar(Protos.Value.Scalar.newBuilder().setValue(1)));
  private final Set<String> ended = new HashSet<>();
  private final int tasks;
  private int launched;
  private long begun;

  private TaskLoad(int tasks) {
    this.tasks = tasks;
  }

  public static void main(String[] arguments) {
    var info = Protos.FrameworkInfo.newBuilder().setName("load").setUser("").setCheckpoint(true);
    for (int run = 0; run < 2; ++run) {
      var load = new TaskLoad(Integer.parseInt(arguments[1]));
      var driver = new MesosSchedulerDriver(load, info.build(), "127.0.0.1:" + arguments[0]);
      if (driver.run() != Protos.Status.DRIVER_STOPPED) System.exit(1);
    }
  }

  @Override
  public void resourceOffers(SchedulerDriver driver, List<Protos.Offer> offers) {
    if (launched == 0) begun = System.nanoTime();
    for (Protos.Offer offer : offers) {
      if (launched == tasks) return;
      int room = 0;
      for (Protos.Resource resource : offer.getResourcesList()) {
        if (resource.getName().equals("cpus")) room += (int) resource.getScalar().getValue();
      }
      List<Protos.TaskInfo> some = new ArrayList<>();
      task.setSlaveId(offer.getSlaveId());
      while (some.size() < room && launched < tasks) {
        some.add(task.setTaskId(Protos.TaskID.newBuilder().setValue("t" + ++launched)).build());
      }
      driver.launchTasks(List.of(offer.getId()), some, noFilter);
    }
  }

  @Override
  public void statusUpdate(SchedulerDriver driver, Protos.TaskStatus status) {
    if (status.getState().getNumber() > Protos.TaskState.TASK_FINISHED_VALUE) {
      error(driver, status.toString());
    }
    if (status.getState() != Protos.TaskState.TASK_FINISHED) return;
    if (ended.add(status.getTaskId().getValue()) && ended.size() == tasks) {
      System.out.println((System.nanoTime() - begun) / 1e9);
      driver.stop();
    }
  }

  @Override
  public void error(SchedulerDriver driver, String message) {
    throw new IllegalStateException(message);
  }

  @Override
  public void disconnected(SchedulerDriver driver) {
    error(driver, "disconnected");
  }

  @Override
  public void registered(SchedulerDriver driver, Protos.FrameworkID id, Protos.MasterInfo master) {}

  @Override
  public void reregistered(SchedulerDriver driver, Protos.MasterInfo master) {}

  @Override
  public void offerRescinded(SchedulerDriver driver, Protos.OfferID offer) {}

  @Override
  public void frameworkMessage(
      SchedulerDriver driver, Protos.ExecutorID executor, Protos.SlaveID agent, byte[] data) {}

  @Override
  public void slaveLost(SchedulerDriver driver, Protos.SlaveID agent) {}

  @Override
  public void executorLost(
      SchedulerDriver driver, Protos.ExecutorID executor, Protos.SlaveID agent, int status) {}
}
