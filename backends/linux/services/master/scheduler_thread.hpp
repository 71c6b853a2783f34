// SchedulerThread owns the thread in which a NamespaceScheduler is created, runs and is destroyed.
#pragma once

#include <functional>
#include <thread>

#include "backends/linux/services/master/namespace_scheduler.hpp"

namespace meseta {

class SchedulerThread {
 public:
  SchedulerThread(NamespaceScheduler::Options options, RegistryEntries entries,
                  ClusterUpdate update);
  // Stops the thread and waits for its current turn to finish. A turn never waits for the store.
  ~SchedulerThread();
  SchedulerThread(const SchedulerThread&) = delete;
  SchedulerThread& operator=(const SchedulerThread&) = delete;

  // Runs `work` in the scheduler's thread, followed by a turn of that thread's reactor.
  void post(std::function<void(NamespaceScheduler&)> work);

 private:
  void run(NamespaceScheduler::Options options, RegistryEntries entries,
           const ClusterUpdate& update);

  Reactor reactor_;
  NamespaceScheduler* scheduler_ = nullptr;
  std::thread thread_;
};

}  // namespace meseta
