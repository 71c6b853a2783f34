#include "backends/linux/containers/private_network/hosts_file.hpp"

#include <fcntl.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <optional>
#include <set>
#include <utility>

#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/durable_file.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "engine/base/try.hpp"

namespace meseta::private_network {

namespace {

constexpr std::size_t kCommentBytesMax = 64U << 10U;
constexpr const char* kOwnLinesSuffix = ".own";

// Splits `text` into lines without their newlines. The returned views point into `text`.
std::vector<std::string_view> hosts_lines_in(std::string_view text) {
  std::vector<std::string_view> lines;
  while (!text.empty()) {
    lines.push_back(text.substr(0, text.find('\n')));
    text.remove_prefix(std::min(lines.back().size() + 1, text.size()));
  }
  return lines;
}

// Returns true if the agent has removed this line, which it does by overwriting the first character
// of the address with `#`.
bool is_removed_line(std::string_view line) {
  return line.size() > 1 && line.front() == '#' &&
         std::string_view("0123456789.:").find(line[1]) != std::string_view::npos;
}

struct HostsEdit {
  std::vector<std::size_t> removed;  // The offsets of the lines that become comments.
  std::string appended;
  std::string kept;  // The lines that the container has added.
  // The total size of all removed lines, including lines that earlier updates removed.
  std::size_t comments = 0;
};

HostsEdit edit_of_hosts(std::string_view text, std::string_view own_before,
                        const std::vector<std::string>& lines) {
  const std::vector<std::string_view> written = hosts_lines_in(own_before);
  const std::set<std::string_view> own(written.begin(), written.end());
  std::set<std::string_view> missing(lines.begin(), lines.end());
  HostsEdit edit;
  for (const std::string_view line : hosts_lines_in(text)) {
    if (line.empty() || missing.erase(line) > 0) continue;
    if (is_removed_line(line)) {
      edit.comments += line.size();
    } else if (own.contains(line)) {
      edit.removed.push_back(static_cast<std::size_t>(line.data() - text.data()));
      edit.comments += line.size();
    } else {
      edit.kept.append(line) += '\n';
    }
  }
  for (const std::string& line : lines) {
    if (missing.erase(line) > 0) edit.appended += line + "\n";
  }
  if (!edit.appended.empty() && !text.empty() && !text.ends_with('\n'))
    edit.appended.insert(0, "\n");
  return edit;
}

// Returns true if a write of `wanted` bytes was complete. After a short write it sets errno to
// ENOSPC, because a write to a file is short only if the file system is full.
bool has_written(ssize_t written, std::size_t wanted) {
  if (written >= 0) errno = ENOSPC;
  return written == static_cast<ssize_t>(wanted);
}

bool rewrite_hosts(int file, const std::string& text) {
  return has_written(pwrite(file, text.data(), text.size(), 0), text.size()) &&
         ftruncate(file, std::ssize(text)) == 0;
}

// Applies `edit` in place. New lines are appended atomically, so they cannot overwrite anything
// that the container appends at the same time.
bool apply_hosts_edit(int file, HostsEdit& edit) {
  const iovec tail{edit.appended.data(), edit.appended.size()};
  if (!has_written(pwritev2(file, &tail, 1, 0, RWF_APPEND), tail.iov_len)) return false;
  return std::ranges::all_of(edit.removed, [&](std::size_t offset) {
    return has_written(pwrite(file, "#", 1, static_cast<off_t>(offset)), 1);
  });
}

// Handles the error in errno. Returns false for errors that the container can cause, by holding a
// lease on the file, executing it, making it immutable or filling its file system. Any other error
// is a failure.
Result<bool> hosts_failure(const std::string& path) {
  if (errno == EWOULDBLOCK || errno == ETXTBSY || errno == EPERM || errno == ENOSPC) return false;
  return refuse("write " + path + ": " + strerror(errno));
}

}  // namespace

Result<bool> update_hosts_file(const std::string& path, const std::vector<std::string>& lines) {
  const Descriptor file(
      open(path.c_str(), O_RDWR | O_CREAT | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC, 0644));
  struct stat about {};
  if (file.get() < 0 || fstat(file.get(), &about) != 0) return hosts_failure(path);
  // If there is no list of the agent's lines, an earlier release wrote the file. Such a file is
  // read-only for the container, so all its lines are the agent's.
  const std::string own_path = path + kOwnLinesSuffix;
  const std::optional<std::string> listed = read_file(own_path);
  const std::string own_before = listed ? *listed : read_file(path).value_or("");
  std::string own;
  for (const std::string& line : lines) own += line + "\n";
  const std::size_t bytes_max = 2 * (own_before.size() + kAddedHostsBytesMax + kCommentBytesMax);
  const bool is_too_large = std::cmp_greater(about.st_size, bytes_max);
  std::string text(is_too_large ? 0 : static_cast<std::size_t>(about.st_size), '\0');
  const ssize_t count = pread(file.get(), text.data(), text.size(), 0);
  if (count < 0) return hosts_failure(path);
  text.resize(static_cast<std::size_t>(count));
  HostsEdit edit = edit_of_hosts(text, own_before, lines);
  // First store both the old and the new lines in the list. Even after a crash or a failure, the
  // list must contain every line of the agent that may be in the file.
  const bool has_other_lines = listed != own;
  if (has_other_lines) {
    const std::vector<std::string_view> earlier = hosts_lines_in(own_before);
    std::set<std::string_view> both(earlier.begin(), earlier.end());
    both.insert(lines.begin(), lines.end());
    std::string all;
    for (const std::string_view line : both) all.append(line) += '\n';
    TRY(write_durably(own_path, all));
  }
  const bool starts_over =
      is_too_large || edit.comments > std::max(kCommentBytesMax, text.size() / 2);
  if (!(starts_over ? rewrite_hosts(file.get(), own + edit.kept)
                    : apply_hosts_edit(file.get(), edit)) ||
      (!listed && fchmod(file.get(), 0644) != 0)) {
    return hosts_failure(path);
  }
  if (has_other_lines) TRY(write_durably(own_path, own));
  return true;
}

// The copy is mounted at the original path, because an agent of an earlier release would update the
// file at that path.
Result<void> confine_hosts_file(const std::string& path) {
  const std::string folder = path + ".new";
  const std::string copy = folder + "/hosts";
  const auto failure = [&] { return refuse("mount " + path + ": " + strerror(errno)); };
  if (mkdir(folder.c_str(), 0700) != 0 ||
      mount("tmpfs", folder.c_str(), "tmpfs", MS_NOSUID | MS_NODEV | MS_NOEXEC,
            "size=64m,nr_inodes=64,mode=700") != 0) {
    return failure();
  }
  Result<void> confined = write_durably(copy, read_file(path).value_or(""));
  if (confined && (chmod(copy.c_str(), 0644) != 0 ||
                   mount(copy.c_str(), path.c_str(), nullptr, MS_BIND, nullptr) != 0)) {
    confined = Result<void>(failure());
  }
  umount2(folder.c_str(), MNT_DETACH | UMOUNT_NOFOLLOW);
  rmdir(folder.c_str());
  return confined;
}

void follow_hosts_file_of(const std::string& process, const std::string& path) {
  struct stat seen {};
  struct stat folder {};
  const std::filesystem::path root = std::filesystem::path("/proc") / process / "root";
  if (lstat((root / "etc/hosts").c_str(), &seen) != 0 ||
      stat(std::filesystem::path(path).parent_path().c_str(), &folder) != 0 ||
      seen.st_dev != folder.st_dev || umount2(path.c_str(), MNT_DETACH | UMOUNT_NOFOLLOW) != 0) {
    return;
  }
  // Update the original file, because the names may have changed while the copy was mounted over
  // it.
  const std::string own = read_file(path + kOwnLinesSuffix).value_or("");
  const std::vector<std::string_view> lines = hosts_lines_in(own);
  static_cast<void>(update_hosts_file(path, {lines.begin(), lines.end()}));
}

}  // namespace meseta::private_network
