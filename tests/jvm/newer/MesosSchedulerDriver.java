package org.apache.mesos;

import java.util.Collection;
import org.apache.mesos.Protos.FrameworkInfo;
import org.apache.mesos.Protos.Status;
import org.apache.mesos.scheduler.Protos.OfferConstraints;

/** Has what jars after 1.4 have added. Like those before 0.22, it lacks the field implicitAcknowledgements. */
public final class MesosSchedulerDriver implements SchedulerDriver {
  private final Scheduler scheduler;
  private final FrameworkInfo framework;
  private final String master;
  private final Collection<String> suppressedRoles;
  private long __driver;

  MesosSchedulerDriver(Scheduler scheduler, FrameworkInfo framework, String master, Collection<String> suppressedRoles) {
    this.scheduler = scheduler;
    this.framework = framework;
    this.master = master;
    this.suppressedRoles = suppressedRoles;
    MesosNativeLibrary.load();
    initialize();
  }

  native void initialize();
  native Status start();
  native Status declineOffer(Protos.OfferID offer, Protos.Filters filters);
  native Status reviveOffers(Collection<String> roles);
  native Status suppressOffers(Collection<String> roles);
  native Status updateFramework(FrameworkInfo info, Collection<String> suppressed);
  native Status updateFrameworkWithConstraints(FrameworkInfo info, Collection<String> suppressed, OfferConstraints constraints);
}
