#include "backends/linux/io/os/fault_point.hpp"

#include <algorithm>
#include <atomic>
#include <csignal>
#include <iterator>

#include "engine/base/check.hpp"

namespace meseta {

namespace {

std::atomic<const char*> armed_point = nullptr;

}  // namespace

void fault_point(std::string_view name) {
  const char* const armed = armed_point;
  if (armed == nullptr) return;
  // Tests iterate over these lists, so a name that is missing from them would never be tested.
  CHECK(std::count(std::begin(kMountFaultPoints), std::end(kMountFaultPoints), name) +
            std::count(std::begin(kArchiveFaultPoints), std::end(kArchiveFaultPoints), name) +
            std::count(std::begin(kTransferFaultPoints), std::end(kTransferFaultPoints), name) +
            std::count(std::begin(kFaultPoints), std::end(kFaultPoints), name) +
            std::count(std::begin(kVolumeFaultPoints), std::end(kVolumeFaultPoints), name) ==
        1);
  if (name == armed) std::raise(SIGKILL);
}

void arm_fault_point(const char* name) { armed_point = name; }

}  // namespace meseta
