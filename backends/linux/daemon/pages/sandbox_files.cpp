#include "backends/linux/daemon/pages/sandbox_files.hpp"

#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <climits>
#include <filesystem>
#include <iterator>
#include <memory>
#include <optional>
#include <set>
#include <system_error>

#include "api/codec/ids.hpp"
#include "api/framework_file.hpp"
#include "backends/linux/containers/common/framework_file.hpp"
#include "backends/linux/containers/common/init_folder.hpp"
#include "backends/linux/containers/common/mounts.hpp"
#include "backends/linux/containers/common/sandbox.hpp"
#include "backends/linux/containers/common/sandbox_list.hpp"
#include "backends/linux/containers/common/task_folder.hpp"
#include "backends/linux/daemon/log/log_file.hpp"
#include "backends/linux/io/os/access_list.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/file_name.hpp"
#include "backends/linux/io/os/long_output.hpp"
#include "backends/linux/io/os/open_within.hpp"
#include "backends/linux/io/os/owner.hpp"
#include "backends/linux/io/os/percent.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"
#include "text/json_writer.hpp"

namespace meseta {

namespace fs = std::filesystem;

namespace {

// The maximum number of file bytes in one answer of /files/read.
constexpr std::int64_t kLengthMax = 64 << 10;

// A parsed path into a sandbox. Its components are the folder names as they are on disk.
struct Place {
  std::string agent;  // The agent's folder. Empty matches any agent.
  std::string framework;
  std::string executor;
  std::string run;
  std::string file;  // The path within the sandbox. Empty for the sandbox itself.
};

bool consume_prefix(std::string_view& path, std::string_view word) {
  if (!path.starts_with(word)) return false;
  path.remove_prefix(word.size());
  return true;
}

std::string consume_name(std::string_view& path) {
  const std::string_view name = path.substr(0, path.find('/'));
  path.remove_prefix(std::min(path.size(), name.size() + 1));
  return std::string(name);
}

// Parses a path of the form `frameworks/F/executors/T/runs/RUN/FILE`.
std::optional<Place> place_of(std::string_view path) {
  Place place;
  if (!consume_prefix(path, "frameworks/")) return std::nullopt;
  place.framework = consume_name(path);
  if (!consume_prefix(path, "executors/")) return std::nullopt;
  place.executor = consume_name(path);
  if (!consume_prefix(path, "runs/")) return std::nullopt;
  place.run = consume_name(path);
  place.file = path;
  return place;
}

// Returns the possible places on disk for a virtual path,
// `/frameworks/F/executors/T/runs/latest/FILE`. Such a path has the ids that clients know, whereas
// the folder names are encoded. There are two candidates, because a task that was started by the
// previous release is in the framework folder that that release created. Returns an empty list for
// any other kind of path.
std::vector<Place> virtual_places(std::string_view path) {
  if (!consume_prefix(path, "/")) return {};
  const std::optional<Place> named = place_of(path);
  if (!named || named->run != "latest") return {};
  std::vector<Place> places;
  for (const std::string& id : {named->framework, api::earlier_framework_id(named->framework)}) {
    places.push_back(*named);
    places.back().framework = encoded_file_name(id);
    places.back().executor = encoded_file_name(named->executor);
  }
  return places;
}

bool is_entry(const std::string& name) { return !name.empty() && name != "." && name != ".."; }

std::optional<Place> place_below(const std::string& work, std::string_view path) {
  if (!consume_prefix(path, work + "/slaves/")) return std::nullopt;
  const std::string agent = consume_name(path);
  std::optional<Place> place = place_of(path);
  // Refuse a run whose name has a dot, because the folder `RUN.root` is not a sandbox; see
  // own_file_system.hpp.
  if (!place || !is_entry(agent) || !is_entry(place->framework) || !is_entry(place->executor) ||
      place->run.empty() || place->run.find('.') != std::string::npos) {
    return std::nullopt;
  }
  place->agent = agent;
  return place;
}

std::vector<Place> places_in(const std::string& work, std::string_view path) {
  std::vector<Place> places = virtual_places(path);
  if (!places.empty()) return places;
  if (const auto place = place_below(work, path)) places.push_back(*place);
  return places;
}

struct Found {
  // The opened file or folder. The descriptor is negative if nothing was found.
  Descriptor file{-1};
  std::set<unsigned> users;  // The user ids of the sandbox's owners.
  struct stat status {};
  // The timestamp index of the file, if the file is a `stdout` or `stderr` that has one.
  Descriptor times{-1};
};

// Resolves `tasks/T/FILE` to `containers/C/FILE`, if the link `tasks/T` has exactly that form. T is
// the name of the task, or its encoded form.
std::string resolve_task_link(int sandbox, const std::string& file) {
  std::string_view rest = file;
  if (!consume_prefix(rest, std::string(kMemberLinks) + "/")) return file;
  const std::string task = consume_name(rest);
  for (const std::string& name : {task, encoded_file_name(task)}) {
    std::array<char, NAME_MAX> link{};
    const std::string path = std::string(kMemberLinks) + "/" + name;
    const ssize_t size = readlinkat(sandbox, path.c_str(), link.data(), link.size());
    std::string_view to(link.data(), static_cast<std::size_t>(std::max<ssize_t>(size, 0)));
    const std::string all = std::string(kMemberSandboxes) + "/";
    if (consume_prefix(to, "../" + all) && is_entry(std::string(to)) &&
        to.find('/') == std::string_view::npos) {
      return all + std::string(to) + "/" + std::string(rest);
    }
  }
  return file;
}

// Returns true if `sandbox` belongs to the executor of a task group. Such a sandbox is recognized
// by the agent's user owning it and its member folders. A POSIX access list would prove nothing,
// because a task can set one on its own sandbox.
bool has_members(int sandbox) {
  constexpr std::array kFolders{".", kMemberSandboxes, kMemberLinks};
  return std::all_of(kFolders.begin(), kFolders.end(), [&](const char* name) {
    struct stat about {};
    return fstatat(sandbox, name, &about, AT_SYMLINK_NOFOLLOW) == 0 && S_ISDIR(about.st_mode) &&
           about.st_uid == geteuid();
  });
}

// Returns the user ids that own the sandbox containing `file`, or an empty set if there is no such
// sandbox. The sandbox of a group's executor is owned by the agent, so for that sandbox the users
// of the group's tasks are returned.
std::set<unsigned> users_of(const fs::path& folder, int sandbox, const std::string& file) {
  struct stat about {};
  if (fstat(sandbox, &about) != 0) return {};
  if (!has_members(sandbox)) return {about.st_uid};
  std::string_view rest = file;
  if (!consume_prefix(rest, std::string(kMemberSandboxes) + "/") || rest.empty()) {
    std::set<unsigned> users = users_with_traversal(folder);
    // Fall back to the folder's owner, because the file system may not support access lists.
    return users.empty() ? std::set{about.st_uid} : users;
  }
  const std::string name = consume_name(rest);
  const Descriptor member =
      open_within(sandbox, std::string(kMemberSandboxes) + "/" + name, O_PATH, kBelowWithoutLinks);
  const bool there = name.find('.') == std::string::npos && fstat(member.get(), &about) == 0;
  return there ? std::set{about.st_uid} : std::set<unsigned>();
}

// Returns false if `file` is certainly not in a persistent volume. Seen from the host, a volume
// appears in the sandbox as an empty folder or as a link. Checking for that is faster than looking
// up the container's plan.
bool may_be_in_volume(int sandbox, const std::string& file) {
  fs::path way;
  bool empty = false;
  for (const fs::path& name : fs::path(file)) {
    const Descriptor next =
        open_within(sandbox, way /= name, O_PATH | O_DIRECTORY, kBelowWithoutLinks);
    if (next.get() < 0) return empty || errno == ELOOP;
    std::error_code error;
    empty = fs::is_empty("/proc/self/fd/" + std::to_string(next.get()), error);
  }
  return empty;
}

// Opens `file` inside the persistent volume that contains it. Returns nullopt if the path does not
// lead into a persistent volume of a running container.
std::optional<Descriptor> open_in_volume(const std::string& work, const std::string& run,
                                         const std::string& file) {
  for (const TaskFolder& task : TaskFolder::leftovers(work, true)) {
    const std::string sandbox = task.sandbox();
    const std::string group = executor_sandbox(sandbox);
    const InitFolder folder(task.path());
    if (container_name(group.empty() ? sandbox : group) != run || folder.status()) continue;
    const std::string above = group.empty() ? "" : sandbox.substr(group.size() + 1) + "/";
    for (const PlannedVolume& volume : folder.plan().volumes) {
      const std::string place = above + volume.target;
      if (!volume.in_sandbox() || !path_contains(place, file)) continue;
      const Descriptor whole(
          open(volume.folder.c_str(), O_PATH | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC));
      return open_within(whole.get(), "./" + volume.inner_path + file.substr(place.size()),
                         O_RDONLY | O_NONBLOCK, kBelowWithoutLinks);
    }
  }
  return std::nullopt;
}

// Opens the timestamp index of `file`. Returns an invalid descriptor unless `file` is the `stdout`
// or `stderr` of the sandbox itself, or of one of its group's tasks.
Descriptor open_times(const fs::path& folder, int sandbox, const fs::path& file) {
  const std::string name = file.filename();
  if (name != "stdout" && name != "stderr") return Descriptor();
  const fs::path member = file.parent_path();
  if (!member.empty() && member.parent_path() != kMemberSandboxes) return Descriptor();
  constexpr int kRead = O_RDONLY | O_NONBLOCK | O_NOFOLLOW | O_NOCTTY | O_CLOEXEC;
  Descriptor times =
      member.empty() ? Descriptor(open(times_path(folder, name).c_str(), kRead))
                     : open_within(sandbox, times_path(member, name), kRead, kBelowWithoutLinks);
  struct stat about {};
  // Accept only a regular file that the agent owns and that has no other hard link. A task could
  // create its own folder `containers`, and link other files into it.
  const bool is_own = fstat(times.get(), &about) == 0 && S_ISREG(about.st_mode) &&
                      about.st_uid == geteuid() && about.st_nlink == 1;
  return is_own ? std::move(times) : Descriptor();
}

Found open_sandbox(const std::string& work, const fs::path& folder, const std::string& file) {
  const Descriptor sandbox(open(folder.c_str(), O_PATH | O_DIRECTORY | O_CLOEXEC | O_NOFOLLOW));
  if (sandbox.get() < 0) return {};
  // Normalize the path only once, so that the owner is checked for the same file that is then
  // opened.
  const std::string path =
      resolve_task_link(sandbox.get(), fs::path(file).lexically_normal().string());
  std::set<unsigned> users = users_of(folder, sandbox.get(), path);
  if (users.empty()) return {};
  if (may_be_in_volume(sandbox.get(), path)) {
    auto found = open_in_volume(work, folder.filename(), path);
    if (found) return {*std::move(found), std::move(users), {}};
  }
  return {open_within(sandbox.get(), path.empty() ? "." : path, O_RDONLY | O_NONBLOCK,
                      kBelowWithoutLinks),
          std::move(users),
          {},
          open_times(folder, sandbox.get(), path)};
}

Found open_in(const std::string& work, const Place& place) {
  std::error_code error;
  for (const auto& agent : fs::directory_iterator(work + "/slaves", error)) {
    if (!place.agent.empty() && agent.path().filename() != place.agent) continue;
    const fs::path runs =
        agent.path() / "frameworks" / place.framework / "executors" / place.executor / "runs";
    fs::path run = place.run;
    if (run == "latest") run = fs::read_symlink(runs / run, error);
    if (error || run.has_parent_path()) continue;
    Found found = open_sandbox(work, runs / run, place.file);
    if (found.file.get() >= 0) return found;
  }
  return {};
}

std::vector<std::string> user_names(const std::set<unsigned>& users) {
  std::vector<std::string> names;
  std::transform(users.begin(), users.end(), std::back_inserter(names), user_name);
  return names;
}

// Parses the query parameter `name` as a number that is -1 or greater, and returns `otherwise` if
// the parameter is absent. Returns a 400 response, which mentions `unit`, if the value is invalid.
std::expected<std::int64_t, HttpResponse> parameter_number(const HttpRequest& request,
                                                           const std::string& name,
                                                           std::int64_t otherwise,
                                                           const std::string& unit = "bytes") {
  const std::string text = request.parameter(name);
  std::int64_t number = otherwise;
  const char* const end = text.data() + text.size();
  const auto [rest, error] = std::from_chars(text.data(), end, number);
  if (text.empty() || (error == std::errc{} && rest == end && number >= -1)) return number;
  return std::unexpected(
      refused(400, name + ": '" + text + "': expected a number of " + unit + ", or -1"));
}

std::expected<Found, HttpResponse> find_log(const std::vector<std::string>& logs,
                                            const std::string& path, const Approver& reader) {
  if (!reader.permits({})) return std::unexpected(refused(403, "Not authorized to read the log"));
  if (!has_log_file()) {
    return std::unexpected(refused(404, "There is no log file; start the daemon with --log-dir"));
  }
  Found found;
  if (std::find(logs.begin(), logs.end(), path) != logs.end()) {
    found.file =
        Descriptor(open(log_file_path().c_str(), O_RDONLY | O_NONBLOCK | O_NOFOLLOW | O_CLOEXEC));
  }
  if (found.file.get() >= 0 && fstat(found.file.get(), &found.status) == 0 &&
      S_ISREG(found.status.st_mode))
    return found;
  return std::unexpected(refused(404, "Unknown file: " + path));
}

// Opens the file or folder at `path`, which must be of the given `kind` (S_IFREG or S_IFDIR), and
// checks that the reader may access it. Returns the error response for the client on failure.
std::expected<Found, HttpResponse> find_file(const std::vector<std::string>& works,
                                             const std::string& path, mode_t kind,
                                             const Approver& reader) {
  if (path.empty()) return std::unexpected(refused(400, "Expected the parameter path"));
  for (const std::string& work : works) {
    for (const Place& place : places_in(work, path)) {
      Found found = open_in(work, place);
      if (found.file.get() < 0 || fstat(found.file.get(), &found.status) != 0 ||
          (found.status.st_mode & S_IFMT) != kind) {
        continue;
      }
      for (const std::string& user : user_names(found.users)) {
        if (reader.permits({.value = Text(user), .container = {}})) continue;
        return std::unexpected(
            refused(403, "Not authorized to access sandboxes of user '" + user + "'"));
      }
      return found;
    }
  }
  return std::unexpected(
      refused(404, (kind == S_IFDIR ? "Unknown folder: " : "Unknown file: ") + path));
}

// Formats a file mode as `ls -l` does, such as `-rw-r--r--`.
std::string mode_text(mode_t mode) {
  std::string text = S_ISDIR(mode) ? "d" : S_ISLNK(mode) ? "l" : "-";
  for (int bit = 8; bit >= 0; --bit) {
    text += (mode >> bit & 1) != 0 ? "xwr"[bit % 3] : '-';
  }
  return text;
}

void write_entry(const api::FileEntry& file, JsonWriter& json) {
  json.open_object(JsonWriter::Shape::Flat);
  json.key("path").text(file.path);
  json.key("size").number(file.size);
  json.key("nlink").number(file.links);
  json.key("mode").text(mode_text(file.mode));
  json.key("uid").text(file.user);
  json.key("gid").text(file.group);
  json.key("mtime").fixed(file.modified_seconds, 0);
  json.close();
}

}  // namespace

std::vector<std::string> SandboxFiles::logs() const {
  std::vector<std::string> paths;
  if (!has_log_file()) return paths;
  if (has_master_) paths.emplace_back(kMasterLog);
  if (!works_.empty()) paths.emplace_back(kAgentLog);
  return paths;
}

bool SandboxFiles::belongs_to(const std::string& path,
                              const std::vector<std::string>& owners) const {
  bool found = false;
  std::error_code error;
  for (const std::string& work : works_) {
    for (const Place& place : places_in(work, path)) {
      for (const auto& agent : fs::directory_iterator(work + "/slaves", error)) {
        const fs::path folder = agent.path() / "frameworks" / place.framework;
        if (!fs::exists(folder, error)) continue;
        const auto info = api::read_framework(read_file(folder / kFrameworkFile).value_or(""));
        if (!info || std::ranges::count(owners, info->principal.view()) == 0) return false;
        found = true;
      }
    }
  }
  return found;
}

HttpResponse SandboxFiles::read(const HttpRequest& request, const Approver& reader) const {
  const std::string path = request.parameter("path");
  const auto wanted = parameter_number(request, "offset", 0);
  if (!wanted) return wanted.error();
  const auto length = parameter_number(request, "length", -1);
  if (!length) return length.error();
  const auto since = parameter_number(request, "since", -1, "nanoseconds since 1970");
  if (!since) return since.error();
  const auto read = part(path, {.offset = *wanted, .length = *length, .since = *since}, reader);
  if (!read) return read.error();
  std::vector<std::pair<std::string, std::string>> fields{{"data", json_quoted(read->data)},
                                                          {"offset", std::to_string(read->offset)}};
  if (read->times) {
    std::string marks;
    for (const TimeMark& mark : *read->times) {
      marks += (marks.empty() ? "[" : ",[") + std::to_string(mark.offset) + "," +
               std::to_string(mark.time) + "]";
    }
    fields.emplace_back("size", std::to_string(read->size));
    fields.emplace_back("times", "[" + marks + "]");
  }
  return json_response(json_object(fields));
}

std::expected<SandboxFiles::Part, HttpResponse> SandboxFiles::part(const std::string& path,
                                                                   Range range,
                                                                   const Approver& reader) const {
  const auto found =
      is_log(path) ? find_log(logs(), path, reader) : find_file(works_, path, S_IFREG, reader);
  TRY(found);
  const int file = found->file.get();
  const int times = range.since < 0 ? -1 : found->times.get();
  const OutputStart start = output_start(file);
  std::int64_t offset = range.offset;
  std::string data;
  if (offset < 0) {  // A negative offset asks only for the position of the file's end.
    offset = start.offset + lseek(file, 0, SEEK_END);
  } else {
    offset = std::max(offset, start.offset);
    if (range.since > 0 && times >= 0) {
      const std::int64_t size = start.offset + lseek(file, 0, SEEK_END);
      offset = std::max(offset, offset_at_time(times, range.since, size));
    }
    const bool limited = 0 <= range.length && range.length < kLengthMax;
    data.resize(static_cast<std::size_t>(limited ? range.length : kLengthMax));
    data.resize(static_cast<std::size_t>(
        std::max<ssize_t>(0, pread(file, data.data(), data.size(), offset - start.offset))));
    const std::int64_t end = start.offset + lseek(file, 0, SEEK_END);
    if (start.moving || output_start(file) != start) {
      // The file's beginning was discarded during the read, so the data may be from another offset.
      // Return no data, and the client will ask again.
      data.clear();
    } else if (data.empty()) {
      // Report the real end of the file, so that clients notice when it has been truncated.
      offset = std::min(offset, end);
    }
  }
  Part read{std::move(data), offset, start.offset + lseek(file, 0, SEEK_END)};
  if (times < 0) return read;
  TimedRange timed = times_between(times, offset, offset + std::ssize(read.data));
  read.data.resize(static_cast<std::size_t>(timed.end - offset));
  if (!timed.marks.empty() || read.size == 0) read.times = std::move(timed.marks);
  return read;
}

HttpResponse SandboxFiles::browse(const HttpRequest& request, const Approver& reader) const {
  const auto files = entries(request.parameter("path"), reader);
  if (!files) return files.error();
  std::string body;
  JsonWriter json(body);
  json.open_array();
  for (const api::FileEntry& file : *files) write_entry(file, json);
  json.close();
  return json_response(std::move(body));
}

std::expected<std::vector<api::FileEntry>, HttpResponse> SandboxFiles::entries(
    std::string path, const Approver& reader) const {
  auto found = find_file(works_, path, S_IFDIR, reader);
  TRY(found);
  while (path.ends_with('/')) path.pop_back();
  path += '/';
  const std::unique_ptr<DIR, int (*)(DIR*)> folder(fdopendir(found->file.release()), closedir);
  std::vector<std::string> names;
  while (const dirent* const entry = readdir(folder.get())) {
    if (is_entry(entry->d_name) && names.size() < kEntriesMax) names.emplace_back(entry->d_name);
  }
  std::sort(names.begin(), names.end());
  std::vector<api::FileEntry> files;
  for (const std::string& name : names) {
    struct stat about {};
    if (fstatat(dirfd(folder.get()), name.c_str(), &about, AT_SYMLINK_NOFOLLOW) != 0) continue;
    files.push_back({.path = path + name,
                     .size = static_cast<std::uint64_t>(about.st_size),
                     .links = about.st_nlink,
                     .mode = about.st_mode,
                     .user = user_name(about.st_uid),
                     .group = std::to_string(about.st_gid),
                     .modified_seconds = about.st_mtim.tv_sec});
  }
  return files;
}

HttpResponse SandboxFiles::download(const HttpRequest& request, const Approver& reader) const {
  const std::string path = request.parameter("path");
  const auto found =
      is_log(path) ? find_log(logs(), path, reader) : find_file(works_, path, S_IFREG, reader);
  if (!found) return found.error();
  const auto size = static_cast<std::size_t>(found->status.st_size);
  if (size > kDownloadMax)
    return refused(413, "The file is too large to download: expected at most " +
                            std::to_string(kDownloadMax) + " bytes; use /files/read");
  std::string data(size, '\0');
  data.resize(static_cast<std::size_t>(
      std::max<ssize_t>(0, pread(found->file.get(), data.data(), data.size(), 0))));
  const std::string name = percent_encoded(path.substr(path.rfind('/') + 1));
  // Compressing a download would take too long.
  return {.headers = {{"Content-Type", "application/octet-stream"},
                      {"Content-Encoding", "identity"},
                      {"Content-Disposition", "attachment; filename*=UTF-8''" + name}},
          .body = std::move(data)};
}

std::vector<SandboxFiles::Sandbox> SandboxFiles::list(std::size_t agent) const {
  std::vector<Sandbox> all;
  fs::path described;
  std::shared_ptr<const std::string> owner;
  for (const std::string& directory : recent_sandboxes(works_.at(agent), kEndedListedMax)) {
    const fs::path executor = fs::path(directory).parent_path().parent_path();
    const fs::path framework = executor.parent_path().parent_path();
    if (std::exchange(described, framework) != framework) {
      owner =
          std::make_shared<const std::string>(read_file(framework / kFrameworkFile).value_or(""));
    }
    const Descriptor sandbox(open(directory.c_str(), O_PATH | O_DIRECTORY | O_CLOEXEC));
    if (sandbox.get() < 0) continue;
    std::error_code error;
    all.push_back({percent_decoded(framework.filename().string()),
                   percent_decoded(executor.filename().string()), directory,
                   user_names(users_of(directory, sandbox.get(), "")), owner,
                   fs::last_write_time(directory, error)});
  }
  return all;
}

}  // namespace meseta
