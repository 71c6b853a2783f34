#include "api/fields/default_container.hpp"

#include <sstream>

#include "api/fields/unmet_fields.hpp"
#include "api/json/json.hpp"
#include "engine/base/try.hpp"
#include "mesos/v1/mesos.pb.h"

namespace meseta::api::fields {

Column column_named(std::string_view containerizer) {
  if (containerizer == "mesos") return Column::Mesos;
  if (containerizer == "docker") return Column::Docker;
  return containerizer == "process" ? Column::Process : Column::Module;
}

Result<std::vector<std::string>> check_default_container(std::string_view json,
                                                         std::string_view containerizers) {
  mesos::v1::ContainerInfo info;
  TRY(from_partial_json(json, info));
  const UnmetFields fields(Subject::Container, info.SerializePartialAsString());
  TRY(fields.check());
  std::vector<std::string> texts;
  std::istringstream names{std::string(containerizers)};
  for (std::string name; std::getline(names, name, ',');) {
    const Column column = column_named(name);
    if ((column == Column::Docker) != (info.type() == mesos::v1::ContainerInfo::DOCKER)) continue;
    const std::string by = name + ": ";
    if (const auto met = fields.check(column); !met) {
      texts.push_back(by + met.error().message);
      continue;
    }
    for (const std::string& warning : fields.warnings(column)) texts.push_back(by + warning);
    return texts;
  }
  if (!texts.empty()) return refuse(texts.front());
  texts.emplace_back(
      "type: no containerizer in --containerizers supports this type, so tasks that specify no "
      "container will fail");
  return texts;
}

}  // namespace meseta::api::fields
