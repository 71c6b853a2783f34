// make_scheduler_events() is write_scheduler_events() before the events are encoded.
#pragma once

#include <functional>

#include "api/scheduler.hpp"
#include "mesos/v1/scheduler/scheduler.pb.h"

namespace meseta::api {

// It may change the event, which ends when it returns.
using TakeSchedulerEvent = std::function<void(mesos::v1::scheduler::Event&)>;

void make_scheduler_events(const Body& message, const Subscriber& subscriber,
                           const TakeSchedulerEvent& take);

}  // namespace meseta::api
