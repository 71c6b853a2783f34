#include "api/limitation.hpp"

#include <cstdint>
#include <limits>

#include "api/container.hpp"
#include "mesos/v1/mesos.pb.h"

namespace meseta::api {

Text with_limitation(const Text& known, StatusReason reason, const TaskInfo& task) {
  const bool of_memory = reason == StatusReason::ContainerLimitationMemory;
  std::int64_t milli =
      task.resources->scalars().get(of_memory ? KnownName::Mem : KnownName::Disk).milli;
  if (const auto limit = container_of(task).mem_max; of_memory && limit) {
    if (*limit != std::numeric_limits<std::int64_t>::max()) milli = *limit;
  }
  mesos::v1::TaskStatus status;
  static_cast<void>(status.ParsePartialFromString(known.str()));
  mesos::v1::Resource& resource = *status.mutable_limitation()->add_resources();
  resource.set_name(of_memory ? "mem" : "disk");
  resource.set_type(mesos::v1::Value::SCALAR);
  resource.mutable_scalar()->set_value(static_cast<double>(milli) / 1000);
  return Text(status.SerializePartialAsString());
}

}  // namespace meseta::api
