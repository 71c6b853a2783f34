#include "backends/linux/daemon/endpoints/v0/executor_pid_file.hpp"

#include <fstream>

#include "backends/linux/io/os/read_file.hpp"

namespace meseta {

namespace {

// The file has one line, with the format version (kExecutorPidMark) followed by the pid.
constexpr const char* kExecutorPidFile = "/v0_pid";
constexpr std::string_view kExecutorPidMark = "1 ";

}  // namespace

Result<void> store_executor_pid(const TaskFolder& folder, const Pid& pid) {
  const std::string path = folder.path() + kExecutorPidFile;
  std::ofstream file(path);
  file << kExecutorPidMark << pid.str() << '\n' << std::flush;
  return file ? Result<void>() : refuse(path + ": cannot be written");
}

std::optional<Result<Pid>> stored_executor_pid(const TaskFolder& folder) {
  const std::string path = folder.path() + kExecutorPidFile;
  auto text = read_file(path);
  if (!text) return std::nullopt;
  if (!text->starts_with(kExecutorPidMark) || !text->ends_with('\n'))
    return Result<Pid>(refuse(path + ": incomplete, or of an unknown format"));
  text->pop_back();
  return Pid::parse(text->substr(kExecutorPidMark.size()));
}

}  // namespace meseta
