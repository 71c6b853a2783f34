#include "cli/linux/services/handover_folder.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <thread>

#include "backends/linux/io/os/durable_file.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "engine/base/try.hpp"
#include "planning/run/stopwatch.hpp"

namespace meseta::cli {

namespace {

// The content of `state` and `report` after a handover. Earlier releases interpret this line as the
// file format of another version.
constexpr const char* kHandedOverLine = "meseta services of a namespace\n";
constexpr const char* kStateFence = "/state.new/";
constexpr std::chrono::milliseconds kSchedulersEndPause{50};

Result<void> with_path_in_error(const std::string& path, const Result<void>& result) {
  return result ? result : refuse(path + ": " + result.error().message);
}

}  // namespace

Result<HandoverFolder> HandoverFolder::lock(StateFolder folder) {
  const std::string path = folder.path() + "/handover.lock";
  Descriptor file(open(path.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600));
  struct flock lock {
    .l_type = F_WRLCK
  };
  if (file.get() >= 0 && fcntl(file.get(), F_OFD_SETLK, &lock) == 0) {
    return HandoverFolder(std::move(folder), std::move(file));
  }
  return refuse(path + ": " +
                (errno == EAGAIN ? "another handover is in progress" : strerror(errno)));
}

bool HandoverFolder::has(const std::string& name) const {
  return access((path() + name).c_str(), F_OK) == 0;
}

bool HandoverFolder::begun() const { return has(kStateFence) || has(kLeavingState); }

Result<StoredServices> HandoverFolder::load() const {
  if (!has(kLeavingState)) return folder_.load();
  return StateFolder::open(path() + kLeavingState).and_then(&StateFolder::load);
}

Result<void> HandoverFolder::freeze() const {
  const std::string fence = path() + "/state.new";
  while (!has(kStateFence)) {
    // A scheduler may be writing `state.new` at this moment. Removing the file is safe, because the
    // scheduler has not acted on that state yet.
    if ((::unlink(fence.c_str()) != 0 && errno != ENOENT) ||
        (mkdir(fence.c_str(), S_IRWXU) != 0 && errno != EEXIST)) {
      return refuse(fence + ": " + strerror(errno));
    }
  }
  if (!has(kLeavingState)) {
    const std::string copy = path() + kLeavingState + ".new";
    mkdir(copy.c_str(), S_IRWXU);
    const auto bytes = read_file(path() + "/state");
    if (!bytes) return refuse(path() + "/state: " + strerror(errno));
    TRY(with_path_in_error(copy, write_durably(copy + "/state", *bytes)));
    TRY(with_path_in_error(copy, rename_durably(copy, path() + kLeavingState)));
  }
  return {};
}

Result<void> HandoverFolder::seal() const {
  TRY(with_path_in_error(path(), write_durably(path() + "/state.gone", kHandedOverLine)));
  return with_path_in_error(path(), rename_durably(path() + "/state.gone", path() + "/state"));
}

// Submits an empty request. A scheduler must store its answer to each request, which fails after
// freeze(), so it exits. This must be called before seal(), because a standby that cannot read the
// state would keep trying to become the leader.
bool HandoverFolder::end_schedulers(Duration wait) const {
  const auto request = folder_.submit({});
  for (const planning::Stopwatch watch; folder_.has_scheduler() && watch.elapsed() < wait;) {
    std::this_thread::sleep_for(kSchedulersEndPause);
  }
  if (folder_.has_scheduler()) return false;
  if (request) folder_.remove_request(*request);
  return true;
}

Result<void> HandoverFolder::finish(const HandoverMark& mark) const {
  TRY(with_path_in_error(path(), write_handover_mark(path(), mark)));
  TRY(with_path_in_error(path(), write_durably(path() + "/report", kHandedOverLine)));
  std::error_code error;
  std::filesystem::remove_all(path() + kLeavingState, error);
  return error ? refuse(path() + kLeavingState + ": " + error.message()) : Result<void>();
}

Result<void> HandoverFolder::thaw() const {
  const std::string copy = path() + kLeavingState;
  if (const auto bytes = read_file(copy + "/state")) {
    TRY(with_path_in_error(path(), write_durably(path() + "/state.gone", *bytes)));
    TRY(with_path_in_error(path(), rename_durably(path() + "/state.gone", path() + "/state")));
    TRY(with_path_in_error(copy, rename_durably(copy, copy + ".new")));
  }
  std::error_code error;
  std::filesystem::remove_all(copy + ".new", error);
  std::filesystem::remove(path() + "/state.new", error);
  return error ? refuse(path() + "/state.new: " + error.message()) : Result<void>();
}

}  // namespace meseta::cli
