// SchedulerThread is the thread in which a NamespaceScheduler is made, runs and is destroyed.
#pragma once

#include <functional>
#include <thread>

#include "backends/linux/services/master/namespace_scheduler.hpp"

namespace meseta {

class SchedulerThread {
 public:
  SchedulerThread(NamespaceScheduler::Options options, RegistryEntries entries, ClusterNews news);
  ~SchedulerThread();  // Waits for the present turn, which never waits for the store.
  SchedulerThread(const SchedulerThread&) = delete;
  SchedulerThread& operator=(const SchedulerThread&) = delete;

  // A turn follows the work.
  void post(std::function<void(NamespaceScheduler&)> work);

 private:
  void run(NamespaceScheduler::Options options, RegistryEntries entries, const ClusterNews& news);

  Reactor reactor_;
  NamespaceScheduler* scheduler_ = nullptr;
  std::thread thread_;
};

}  // namespace meseta
