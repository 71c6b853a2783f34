#include "backends/linux/services/folder/later_features.hpp"

#include <algorithm>
#include <utility>

namespace meseta {

namespace {

const char* later_key(const services::ServiceSpec& spec) {
  const auto& [name, task, terms] = spec;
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

}  // namespace

std::string later_feature(const services::Change& change) {
  using enum services::Change::Kind;
  if (change.kind == Promote) return "`meseta promote`";
  if (change.kind == DeleteData || change.kind == ForgetData) return "`meseta data`";
  for (const services::Change::Subject& subject : change.subjects) {
    if (subject.version != 0) return "`meseta rollback --to`";
  }
  for (const services::ServiceSpec& spec : change.stack.services) {
    if (const char* const key = later_key(spec))
      return "`" + std::string(key) + "` of '" + spec.name + "'";
  }
  return "";
}

}  // namespace meseta
