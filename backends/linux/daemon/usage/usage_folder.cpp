#include "backends/linux/daemon/usage/usage_folder.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <system_error>
#include <tuple>

namespace meseta {

namespace {

// A new file is started when the current one reaches `bytes_max` divided by this number, so a full
// folder has about this many files.
constexpr std::int64_t kUsageFiles = 16;
constexpr std::size_t kUsageWriteBytes = 1U << 16U;

bool write_usage_at(int file, std::string_view text, std::int64_t& offset) {
  while (!text.empty()) {
    const ssize_t written = pwrite(file, text.data(), text.size(), offset);
    if (written < 0 && errno == EINTR) continue;
    if (written <= 0) return false;
    text.remove_prefix(static_cast<std::size_t>(written));
    offset += written;
  }
  return true;
}

bool usage_file_is_removed(int file) {
  struct stat status {};
  return fstat(file, &status) == 0 && status.st_nlink == 0;
}

}  // namespace

Result<void> UsageFolder::prepare(const std::string& path) {
  std::error_code error;
  std::filesystem::create_directories(path, error);
  if (!error && access(path.c_str(), R_OK | W_OK | X_OK) != 0)
    error = {errno, std::generic_category()};
  if (error) return refuse("cannot write to '" + path + "': " + error.message());
  return {};
}

UsageFolder::Outcome UsageFolder::write(const UsageBatch& batch) {
  if (complete_until_ == Time{}) {
    complete_until_ = batch.at;
  } else if (!gap_ && append(file_.get(), size_, "", batch.events,
                             usage_mark_line(batch.complete_until, batch.waiting))) {
    complete_until_ = batch.complete_until;
  } else {
    record_gap(batch.events.size(), batch.at, "disk");
  }
  if (batch.dropped > 0) record_gap(batch.dropped, batch.at, "queue");
  if (batch.snapshot || batch.last) std::ignore = fdatasync(file_.get());
  if (batch.snapshot) begin_file(batch);
  remove_oldest_files();
  outcome_.wants_file = gap_ || batch.at - begun_ >= days(1) ||
                        usage_file_is_removed(file_.get()) ||
                        size_ >= std::max(bytes_max_ / kUsageFiles, first_size_ * 2);
  if (batch.last) {
    file_ = Descriptor();
    complete_until_ = {};
    gap_.reset();
    older_.clear();
  }
  return outcome_;
}

bool UsageFolder::append(int file, std::int64_t& size, std::string text,
                         std::span<const UsageEvent> events, const std::string& mark) {
  std::int64_t end = size;
  bool written = file >= 0;
  for (; written && !events.empty(); events = events.subspan(1)) {
    text += usage_line(events.front());
    if (text.size() >= kUsageWriteBytes)
      written = write_usage_at(file, std::exchange(text, {}), end);
  }
  if (written && write_usage_at(file, text + mark, end)) {
    size = end;
    return true;
  }
  outcome_.error = std::generic_category().message(errno);
  std::ignore = ftruncate(file, size);
  return false;
}

void UsageFolder::record_gap(std::uint64_t events, Time until, const char* why) {
  if (!gap_) gap_ = UsageGap{.from = complete_until_, .why = why};
  gap_->to = until;
  gap_->events += events;
  outcome_.lost += events;
  std::int64_t offset = gap_offset_;
  write_usage_at(file_.get(), usage_gap_line(*gap_), offset);
}

void UsageFolder::begin_file(const UsageBatch& batch) {
  const std::string name = usage_file_name(batch.at);
  const std::string path = path_ + "/" + name;
  const std::string head = usage_head_line(batch.cluster, batch.at);
  const std::string gaps = usage_gap_line({}) + (gap_ ? usage_gap_line(*gap_) : "");
  std::ignore = prepare(path_);
  Descriptor file(open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0640));
  std::int64_t size = 0;
  if (!append(file.get(), size, head + gaps, *batch.snapshot,
              usage_mark_line(batch.at, batch.waiting))) {
    if (file.get() >= 0) ::unlink(path.c_str());
    return record_gap(0, batch.at, "disk");
  }
  file_ = std::move(file);
  first_size_ = size_ = size;
  gap_offset_ = std::ssize(head);
  begun_ = complete_until_ = batch.at;
  gap_.reset();
  outcome_.error.clear();
  find_older_files(name);
}

void UsageFolder::find_older_files(const std::string& own) {
  older_.clear();
  std::error_code error;
  for (std::filesystem::directory_iterator at(path_, error), end; !error && at != end;
       at.increment(error)) {
    const std::string name = at->path().filename().string();
    std::error_code gone;
    const auto size = static_cast<std::int64_t>(at->file_size(gone));
    if (!gone && is_usage_file_name(name) && name != own) older_.emplace_back(at->path(), size);
  }
  std::sort(older_.begin(), older_.end());
}

void UsageFolder::remove_oldest_files() {
  std::int64_t sum = size_;
  for (const auto& [path, size] : older_) sum += size;
  for (; sum > bytes_max_ && !older_.empty(); older_.pop_front()) {
    ::unlink(older_.front().first.c_str());
    sum -= older_.front().second;
  }
}

}  // namespace meseta
