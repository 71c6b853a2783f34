// This file writes tasks, executors, frameworks, agents and masters as the protobuf messages that
// the APIs show to clients.
//
// All required fields are set, even for objects that were not created through the API. Anything
// that may hold a secret is left out: image registry logins, the content of secret volumes, the
// environment and URIs of commands, and the data of executors.
#pragma once

#include <string>
#include <string_view>

#include "api/codec/resources.hpp"
#include "api/scheduler.hpp"
#include "api/task_description.hpp"
#include "engine/event/drain_terms.hpp"

namespace meseta::api {

void describe(const TaskDescription& task, mesos::v1::Task& to);
// In these overloads, `framework` is the framework id in the form that clients use.
void describe(const std::string& framework, const ExecutorInfo& info, mesos::v1::ExecutorInfo& to);
void describe(const std::string& framework, const FrameworkInfo& info,
              mesos::v1::FrameworkInfo& to);
// Writes the agent's description. It lists only the resources in `visible`, which the requesting
// client may see.
void describe(AgentId agent, const AgentInfo& info, const Resources& visible,
              mesos::v1::AgentInfo& to);
void describe(const DrainTerms& settings, mesos::v1::DrainConfig& to);
// Writes `resources` as allocated to `role`, which may be empty. A resource with exactly one
// reservation also shows that reservation in the older, unrefined format.
void describe(const Resources& resources, const Text& role, Repeated<mesos::v1::Resource>& list);
void describe_scalars(const Quantities& scalars, const Text& role,
                      Repeated<mesos::v1::Resource>& list);

// Writes the fields of an offer that do not depend on the client that receives it.
void write_offer_fields(const std::string& framework, const Offer& from, mesos::v1::Offer& to);
void write_inverse_offer(const std::string& framework, const InverseOffer& from,
                         mesos::v1::InverseOffer& to);
void write_master(const MasterAddress& master, mesos::v1::MasterInfo& to);
void write_domain(std::string_view domain, mesos::v1::DomainInfo& to);
void write_unavailability(const Unavailability& from, mesos::v1::Unavailability& to);

// Returns `container` without registry logins and other secret values. A client that may see a task
// must not be able to log in to the registry of the task's image.
[[nodiscard]] mesos::v1::ContainerInfo without_logins(mesos::v1::ContainerInfo container);
[[nodiscard]] mesos::v1::HealthCheck check_without_secrets(const mesos::v1::TaskInfo& task);

}  // namespace meseta::api
