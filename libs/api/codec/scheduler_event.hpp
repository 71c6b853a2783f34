// make_scheduler_events() works like write_scheduler_events(), but yields protobuf messages instead
// of encoded events.
#pragma once

#include <functional>

#include "api/scheduler.hpp"
#include "mesos/v1/scheduler/scheduler.pb.h"

namespace meseta::api {

// A callback that receives one event. The callback may modify the event, which is destroyed when
// the callback returns.
using TakeSchedulerEvent = std::function<void(mesos::v1::scheduler::Event&)>;

void make_scheduler_events(const Body& message, const Subscriber& subscriber,
                           const TakeSchedulerEvent& take);

}  // namespace meseta::api
