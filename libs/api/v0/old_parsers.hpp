// fit() adapts a v1 message so that the protobuf parser of an old driver accepts it.
//
// Such a parser drops the whole message if a field that was required in its release is missing, or
// if a required enum field has a value from a later release. Unknown fields do no harm.
#pragma once

#include "api/v0/release.hpp"
#include "mesos/v1/mesos.pb.h"

namespace meseta::api::v0 {

void fit(mesos::v1::Offer& offer, Release release);
// Replaces a task state that `release` does not know. States that depend on a framework capability
// are not handled here, because the master already handles them.
void fit(mesos::v1::TaskStatus& status, Release release);
void fit(mesos::v1::TaskInfo& task, Release release);
void fit(mesos::v1::ExecutorInfo& executor, Release release);
void fit(mesos::v1::FrameworkInfo& framework, Release release);
void fit(mesos::v1::AgentInfo& agent, Release release);

}  // namespace meseta::api::v0
