// CrashReport: while it exists, a failed CHECK and a signal that ends the process also print the
// run and the last events. So a mistake in a custom policy shows what led to it.
#pragma once

#include <string>

#include "engine/base/check.hpp"
#include "engine/loop/dispatcher.hpp"

namespace meseta::planning {

class CrashReport {
 public:
  // `again`: the command that repeats the run. The dispatcher must outlive the report.
  CrashReport(std::string again, const Dispatcher& dispatcher);
  CrashReport(const CrashReport&) = delete;
  CrashReport& operator=(const CrashReport&) = delete;
  ~CrashReport();

 private:
  static void print(void* self);

  std::string again_;
  const Dispatcher& dispatcher_;
  CheckHook before_;
};

}  // namespace meseta::planning
