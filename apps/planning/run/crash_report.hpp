// While a CrashReport exists, a failed CHECK or a fatal signal also prints the command of the run
// and its last events. This shows what led to a crash, for example in a custom policy.
#pragma once

#include <string>

#include "engine/base/check.hpp"
#include "engine/loop/dispatcher.hpp"

namespace meseta::planning {

class CrashReport {
 public:
  // `again` is the command line that repeats the run. `dispatcher` must outlive this object.
  CrashReport(std::string again, const Dispatcher& dispatcher);
  CrashReport(const CrashReport&) = delete;
  CrashReport& operator=(const CrashReport&) = delete;
  ~CrashReport();

 private:
  static void print(void* self);

  std::string rerun_command_;
  const Dispatcher& dispatcher_;
  CheckHook previous_hook_;
};

}  // namespace meseta::planning
