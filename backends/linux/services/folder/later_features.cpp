#include "backends/linux/services/folder/later_features.hpp"

#include <algorithm>
#include <utility>

namespace meseta {

namespace {

const char* key_of_availability_encoding(const services::ServiceSpec& spec) {
  if (spec.terms.at_least != 0) return "at_least";
  if (spec.terms.update.order == services::UpdateTerms::Order::StopFirst) return "update.order";
  for (const services::Companion& sidecar : spec.task.sidecars) {
    if (sidecar.before_steps) return "before_steps";
    if (sidecar.restarts) return "restart";
  }
  return nullptr;
}

const char* key_of_namespaces_encoding(const services::ServiceSpec& spec) {
  const services::TaskSpec& task = spec.task;
  const services::Terms& terms = spec.terms;
  const bool refers = std::any_of(task.environment.begin(), task.environment.end(),
                                  [](const services::NamedText& one) { return one.reference; });
  for (const auto& [key, used] : {std::pair{"data", !task.data.empty()},
                                  {"uses", !task.uses.empty()},
                                  {"templates", !task.templates.empty()},
                                  {"sidecars", !task.sidecars.empty()},
                                  {"before", !task.before.empty()},
                                  {"priority", task.priority.has_value()},
                                  {"command: [...]", !task.arguments.empty()},
                                  {"files", !task.files.empty() && task.command.empty()},
                                  {"agent_secrets", refers},
                                  {"update.canary", terms.update.canary != 0},
                                  {"instances: all", terms.everywhere},
                                  {"instances", terms.job && terms.instances > 1},
                                  {"at_once", terms.at_once != 0},
                                  {"time_zone", !terms.time_zone.empty()}}) {
    if (used) return key;
  }
  return nullptr;
}

std::string first_key(const services::Change& change,
                      const char* (*key_of)(const services::ServiceSpec&)) {
  for (const services::ServiceSpec& spec : change.stack.services) {
    if (const char* const key = key_of(spec))
      return "`" + std::string(key) + "` of '" + spec.name + "'";
  }
  return "";
}

}  // namespace

std::string later_feature(const services::Change& change, std::uint32_t encoding) {
  using enum services::Change::Kind;
  if (encoding >= services::kAvailabilityEncoding) return "";
  std::string latest = first_key(change, key_of_availability_encoding);
  if (!latest.empty() || encoding >= services::kNamespacesEncoding) return latest;
  if (change.kind == Promote) return "`meseta promote`";
  if (change.kind == DeleteData || change.kind == ForgetData) return "`meseta data`";
  for (const services::Change::Subject& subject : change.subjects) {
    if (subject.version != 0) return "`meseta rollback --to`";
  }
  return first_key(change, key_of_namespaces_encoding);
}

}  // namespace meseta
