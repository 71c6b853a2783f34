// RefusedOperations logs the operations of one call that were refused and have no operation id. The
// API has no way to report such a refusal to the framework.
#pragma once

#include <cstddef>
#include <string>

#include "backends/linux/daemon/log/event_log.hpp"
#include "engine/master/master.hpp"

namespace meseta {

class RefusedOperations {
 public:
  RefusedOperations(EventLog& log, const Master& master) : log_(log), master_(master) {}

  void log(const OperationStatus& status) {
    if (++lines_ > kLinesMax) return;
    log_.write(
        LogLevel::Warning, "operation_refused",
        {{"framework", known_as(status.framework, master_.registry().framework(status.framework))},
         {"agent", status.agent.valid() ? to_string(status.agent) : ""},
         {"why", std::string(status.message.view().substr(0, kWhyBytesMax))}});
  }

 private:
  static constexpr std::size_t kLinesMax = 100;
  static constexpr std::size_t kWhyBytesMax = 2'000;

  EventLog& log_;
  const Master& master_;
  std::size_t lines_ = 0;
};

}  // namespace meseta
