package org.apache.mesos;

/** Hides the interface of the jar, so that the driver beside it needs only a few methods. */
public interface SchedulerDriver {}
