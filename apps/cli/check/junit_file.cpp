#include "cli/check/junit_file.hpp"

#include "cli/flags/exit_status.hpp"
#include "text/output_file.hpp"

namespace meseta::cli {

int write_junit(const std::string& path, const planning::JUnitSuite& suite, int status) {
  const auto written = write_file(path, planning::junit_xml(suite));
  if (!written) complain("--junit: " + written.error().message);
  return !written && status == Met ? BadInput : status;
}

}  // namespace meseta::cli
