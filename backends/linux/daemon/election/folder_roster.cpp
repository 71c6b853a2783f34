#include "backends/linux/daemon/election/folder_roster.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <filesystem>
#include <map>
#include <utility>

#include "backends/linux/daemon/election/leader_lock.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/secret.hpp"

namespace meseta {

namespace {

constexpr Duration kRosterInterval = milliseconds(200);
constexpr Duration kRosterTimeoutMin = seconds(3);
constexpr std::size_t kCandidatesMax = 100;

std::string roster_line(const std::string& path) {
  std::array<char, 4096> bytes{};
  const Descriptor file(open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK));
  if (read(file.get(), bytes.data(), bytes.size() - 1) <= 0) return "";
  const std::string text = bytes.data();
  return text.substr(0, text.find('\n'));
}

}  // namespace

// The state for reading and writing the candidates' files. It is used in the background, by one
// thread at a time.
struct FolderRoster::Files {
  void write_own(const std::string& report);
  void read_others();

  std::string folder;
  std::string path;
  FileLock lock;
  std::string written;
  std::map<std::string, Entry> others;  // The reports of the other candidates, keyed by file path.
};

// Writes this candidate's report. The file is overwritten in place, which also works on a full
// disk. It is reopened for each write, because a remote file system sends data when a file is
// closed.
void FolderRoster::Files::write_own(const std::string& report) {
  const std::string line =
      std::to_string((lease_clock() - Time{}) / seconds(1)) + " " + report + "\n";
  if (line == written) return;
  if (!lock) {
    mkdir(folder.c_str(), 0700);
    lock = try_lock(path).value_or(nullptr);
  }
  const Descriptor file(open(path.c_str(), O_WRONLY | O_CLOEXEC | O_NOFOLLOW));
  // Another candidate has removed the file before this process locked it. Recreate it next time.
  if (file.get() < 0 && errno == ENOENT) lock = nullptr;
  if (lock && write(file.get(), line.data(), line.size()) == std::ssize(line)) written = line;
}

void FolderRoster::Files::read_others() {
  std::map<std::string, Entry> earlier = std::exchange(others, {});
  std::error_code error;
  for (std::filesystem::directory_iterator file(folder, error), end;
       !error && file != end && others.size() < kCandidatesMax; file.increment(error)) {
    const std::string other = file->path().string();
    if (other == path) continue;
    if (!is_locked(other)) {
      ::unlink(other.c_str());
      continue;
    }
    Entry& entry = earlier[other];
    if (const std::string line = roster_line(other); line != entry.line) {
      // The line can be half written. If it cannot be parsed, keep the previous report.
      const auto report = parse_candidate_report(line.substr(line.find(' ') + 1));
      if (report) entry = {line, *report, lease_clock()};
    }
    if (!entry.line.empty()) others[other] = entry;
  }
}

FolderRoster::FolderRoster(Reactor& reactor, const std::string& folder, Duration timeout)
    : reactor_(reactor),
      timeout_(std::max(timeout, kRosterTimeoutMin)),
      files_(std::make_shared<Files>()) {
  files_->folder = folder + "/candidates";
  files_->path = files_->folder + "/" + new_secret();
}

void FolderRoster::report(const CandidateReport& own) {
  if (std::exchange(own_, to_string(own)).empty()) exchange();
}

void FolderRoster::exchange() {
  reactor_.run_in_background(
      Reactor::BackgroundQueue::General,
      [files = files_, own = own_] {
        files->write_own(own);
        files->read_others();
      },
      [this] {
        others_.clear();
        for (const auto& [path, entry] : files_->others) others_.push_back(entry);
        reactor_.after(kRosterInterval, [this] { exchange(); });
      });
}

std::vector<CandidateReport> FolderRoster::others() const {
  std::vector<CandidateReport> reports;
  for (const Entry& entry : others_) {
    reports.emplace_back(entry.report).current = lease_clock() - entry.changed_at < timeout_;
  }
  return reports;
}

}  // namespace meseta
