#include "backends/linux/services/master/scheduler_thread.hpp"

#include <pthread.h>

#include <utility>

namespace meseta {

SchedulerThread::SchedulerThread(NamespaceScheduler::Options options, RegistryEntries entries,
                                 ClusterUpdate update)
    : thread_(&SchedulerThread::run, this, std::move(options), std::move(entries),
              std::move(update)) {}

SchedulerThread::~SchedulerThread() {
  // Post the stop, because a reactor that has not started to run would miss a direct stop().
  reactor_.post([this] { reactor_.stop(); });
  thread_.join();
}

void SchedulerThread::run(NamespaceScheduler::Options options, RegistryEntries entries,
                          const ClusterUpdate& update) {
  pthread_setname_np(pthread_self(), "namespaces");
  // With SCHED_BATCH this thread keeps its share of the CPU, but does not preempt the engine's
  // thread when that thread wakes it.
  const sched_param priority{};
  pthread_setschedparam(pthread_self(), SCHED_BATCH, &priority);
  NamespaceScheduler scheduler(reactor_, std::move(options), std::move(entries), update);
  scheduler_ = &scheduler;
  reactor_.run();
  scheduler_ = nullptr;
}

void SchedulerThread::post(std::function<void(NamespaceScheduler&)> work) {
  reactor_.post([this, work = std::move(work)] {
    work(*scheduler_);
    reactor_.schedule_turn();
  });
}

}  // namespace meseta
