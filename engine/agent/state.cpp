#include "engine/agent/state.hpp"

#include <utility>

#include "engine/agent/volume_work.hpp"
#include "engine/base/check.hpp"

namespace meseta::agent {

State::State(AgentOptions chosen)
    : options(std::move(chosen)),
      link({.backoff = options.registration_backoff,
            .backoff_max = options.registration_backoff_max,
            .alarm = static_cast<std::uint32_t>(AlarmKind::Link)}),
      custom_executors({.registration_timeout = options.executor_registration_timeout,
                        .reregistration_timeout = options.executor_reregistration_timeout,
                        .shutdown_grace = options.executor_shutdown_grace,
                        .alarm = static_cast<std::uint32_t>(AlarmKind::Executor),
                        .read_grace = options.executor_grace}),
      supervisor({.deadline = static_cast<std::uint32_t>(AlarmKind::Deadline),
                  .status = static_cast<std::uint32_t>(AlarmKind::Status),
                  .health = static_cast<std::uint32_t>(AlarmKind::Health)}),
      updates({.retry = options.update_retry,
               .retry_max = options.update_retry_max,
               .externals = options.externals}) {
  CHECK(options.info);
  inventory.set_total(options.info->resources);
  if (options.keeps_volumes) volumes = std::make_shared<VolumeWork>();
}

}  // namespace meseta::agent
