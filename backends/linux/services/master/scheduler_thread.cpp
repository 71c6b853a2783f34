#include "backends/linux/services/master/scheduler_thread.hpp"

#include <pthread.h>

#include <utility>

namespace meseta {

SchedulerThread::SchedulerThread(NamespaceScheduler::Options options, RegistryEntries entries,
                                 ClusterNews news)
    : thread_(&SchedulerThread::run, this, std::move(options), std::move(entries),
              std::move(news)) {}

SchedulerThread::~SchedulerThread() {
  reactor_.post([this] { reactor_.stop(); });  // One that has not begun to run would miss stop().
  thread_.join();
}

void SchedulerThread::run(NamespaceScheduler::Options options, RegistryEntries entries,
                          const ClusterNews& news) {
  pthread_setname_np(pthread_self(), "namespaces");
  // It keeps its share of the processor, but does not displace the engine's thread that wakes it.
  const sched_param priority{};
  pthread_setschedparam(pthread_self(), SCHED_BATCH, &priority);
  NamespaceScheduler scheduler(reactor_, std::move(options), std::move(entries), news);
  scheduler_ = &scheduler;
  reactor_.run();
  scheduler_ = nullptr;
}

void SchedulerThread::post(std::function<void(NamespaceScheduler&)> work) {
  reactor_.post([this, work = std::move(work)] {
    work(*scheduler_);
    reactor_.turn();
  });
}

}  // namespace meseta
