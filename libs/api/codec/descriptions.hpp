// A description is a task, executor, framework, agent or master, as the APIs show it to readers.
//
// All required fields are set, also for objects that did not come through the API. Secrets are left
// out: logins at registries, secret volumes, the environment and URIs of commands, and the data of
// executors.
#pragma once

#include <string>
#include <string_view>

#include "api/codec/resources.hpp"
#include "api/scheduler.hpp"
#include "api/task_description.hpp"
#include "engine/event/drain_terms.hpp"

namespace meseta::api {

void describe(const TaskDescription& task, mesos::v1::Task& to);
// `framework`: the id by which clients know it.
void describe(const std::string& framework, const ExecutorInfo& info, mesos::v1::ExecutorInfo& to);
void describe(const std::string& framework, const FrameworkInfo& info,
              mesos::v1::FrameworkInfo& to);
// `visible`: the resources of `info` that the reader may see.
void describe(AgentId agent, const AgentInfo& info, const Resources& visible,
              mesos::v1::AgentInfo& to);
void describe(const DrainTerms& terms, mesos::v1::DrainConfig& to);
// A resource with one reservation has it in the old form, too. `role`: see ResourceForm.
void describe(const Resources& resources, const Text& role, Repeated<mesos::v1::Resource>& list);
void describe_scalars(const Quantities& scalars, const Text& role,
                      Repeated<mesos::v1::Resource>& list);

// The fields of an offer that are the same for each client.
void write_offer_terms(const std::string& framework, const Offer& from, mesos::v1::Offer& to);
void write_inverse_offer(const std::string& framework, const InverseOffer& from,
                         mesos::v1::InverseOffer& to);
void write_master(const MasterAddress& master, mesos::v1::MasterInfo& to);
void write_domain(std::string_view domain, mesos::v1::DomainInfo& to);
void write_unavailability(const Unavailability& from, mesos::v1::Unavailability& to);

// Readers may see a task, but not log in at the registry of its image.
[[nodiscard]] mesos::v1::ContainerInfo without_logins(mesos::v1::ContainerInfo container);
[[nodiscard]] mesos::v1::HealthCheck check_without_secrets(const mesos::v1::TaskInfo& task);

}  // namespace meseta::api
