// fit() is what a message of v1 needs before the parser of an old driver gets it.
//
// Such a parser drops the whole message if a field is missing that was required in its release, or
// if a required enum has a value of a later release. Unknown fields do no harm.
#pragma once

#include "api/v0/release.hpp"
#include "mesos/v1/mesos.pb.h"

namespace meseta::api::v0 {

void fit(mesos::v1::Offer& offer, Release release);
// Not for states that depend on a capability of the framework: the master looks after those.
void fit(mesos::v1::TaskStatus& status, Release release);
void fit(mesos::v1::TaskInfo& task, Release release);
void fit(mesos::v1::ExecutorInfo& executor, Release release);
void fit(mesos::v1::FrameworkInfo& framework, Release release);
void fit(mesos::v1::AgentInfo& agent, Release release);

}  // namespace meseta::api::v0
