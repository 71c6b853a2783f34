import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.mesos.MesosSchedulerDriver;
import org.apache.mesos.Protos.*;
import org.apache.mesos.Scheduler;
import org.apache.mesos.SchedulerDriver;

/** Keeps four workers running, as the docs advise. With --mistake after the master, it does not reconcile in reregistered(). */
public final class Workers implements Scheduler {
  private static final int COUNT = 4;
  private static final List<Resource> NEEDS = List.of(scalar("cpus", 1), scalar("mem", 128));

  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final Map<TaskID, TaskStatus> tasks = new HashMap<>();
  private final Map<TaskID, TaskStatus> open = new HashMap<>(); // Those without an update since the registration.
  private final boolean mistake;
  private int launched;
  private int registrations;

  private Workers(boolean mistake) {
    this.mistake = mistake;
  }

  public static void main(String[] arguments) {
    var info = FrameworkInfo.newBuilder().setUser("").setName("workers").setFailoverTimeout(3600).setCheckpoint(true).build();
    new MesosSchedulerDriver(new Workers(List.of(arguments).contains("--mistake")), info, arguments[0]).run();
    System.exit(1);
  }

  private static Resource scalar(String name, double value) {
    return Resource.newBuilder().setName(name).setType(Value.Type.SCALAR).setScalar(Value.Scalar.newBuilder().setValue(value)).build();
  }

  private static boolean fits(Offer offer) {
    return NEEDS.stream().allMatch(need -> offer.getResourcesList().stream().anyMatch(
        free -> free.getName().equals(need.getName()) && free.getScalar().getValue() >= need.getScalar().getValue()));
  }

  @Override
  public void registered(SchedulerDriver driver, FrameworkID id, MasterInfo master) {
    reconcile(driver);
  }

  @Override
  public void reregistered(SchedulerDriver driver, MasterInfo master) {
    driver.reviveOffers();
    if (!mistake) reconcile(driver);
  }

  private synchronized void reconcile(SchedulerDriver driver) {
    open.putAll(tasks);
    driver.reconcileTasks(List.of());
    askLater(driver, ++registrations, 5);
  }

  private void askLater(SchedulerDriver driver, int registration, long seconds) {
    timer.schedule(() -> {
      synchronized (this) {
        if (registration != registrations || open.isEmpty()) return;
        driver.reconcileTasks(open.values());
        askLater(driver, registration, 2 * seconds);
      }
    }, seconds, TimeUnit.SECONDS);
  }

  @Override
  public synchronized void resourceOffers(SchedulerDriver driver, List<Offer> offers) {
    for (Offer offer : offers) {
      if (tasks.size() >= COUNT || !fits(offer)) {
        driver.declineOffer(offer.getId(), Filters.newBuilder().setRefuseSeconds(600).build());
        continue;
      }
      var id = TaskID.newBuilder().setValue("worker-" + ++launched).build();
      tasks.put(id, TaskStatus.newBuilder().setTaskId(id).setSlaveId(offer.getSlaveId()).setState(TaskState.TASK_STAGING).build());
      var task = TaskInfo.newBuilder().setName("worker").setTaskId(id).setSlaveId(offer.getSlaveId()).addAllResources(NEEDS)
          .setCommand(CommandInfo.newBuilder().setValue("sleep 86400"));
      driver.launchTasks(List.of(offer.getId()), List.of(task.build()));
    }
  }

  @Override
  public synchronized void statusUpdate(SchedulerDriver driver, TaskStatus status) {
    TaskID id = status.getTaskId();
    System.out.println(id.getValue() + " " + status.getState());
    open.remove(id);
    if (List.of(TaskState.TASK_STAGING, TaskState.TASK_STARTING, TaskState.TASK_RUNNING).contains(status.getState())) {
      if (!tasks.containsKey(id)) driver.killTask(id); // It was lost and replaced, but it still runs.
    } else if (tasks.remove(id) != null) {
      driver.reviveOffers();
    }
  }

  @Override
  public void error(SchedulerDriver driver, String message) {
    System.out.println(message);
  }

  @Override
  public void offerRescinded(SchedulerDriver driver, OfferID offer) {}

  @Override
  public void frameworkMessage(SchedulerDriver driver, ExecutorID executor, SlaveID agent, byte[] data) {}

  @Override
  public void disconnected(SchedulerDriver driver) {}

  @Override
  public void slaveLost(SchedulerDriver driver, SlaveID agent) {}

  @Override
  public void executorLost(SchedulerDriver driver, ExecutorID executor, SlaveID agent, int status) {}
}
