#include "backends/linux/containers/launcher/disk_users.hpp"

#include <sys/stat.h>

#include <filesystem>

#include "backends/linux/containers/common/init_protocol.hpp"
#include "backends/linux/containers/common/task_folder.hpp"
#include "backends/linux/containers/containerizers/docker/keeper_protocol.hpp"
#include "backends/linux/io/os/disk_capacity.hpp"
#include "backends/linux/io/os/folder_tree.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "engine/resources/json_value.hpp"
#include "text/readable.hpp"

namespace meseta {

namespace {

dev_t device_of(const std::string& path) {
  struct stat about {};
  return stat(path.c_str(), &about) == 0 ? about.st_dev : 0;
}

// Returns the folder of the writable layer of the task's Docker container, or an empty string if it
// is not known.
std::string docker_layer_of(const TaskFolder& task) {
  const auto inspection = parse_json(
      read_file(task.path() + init_protocol::kDockerFile + keeper_protocol::kInspectionFile)
          .value_or(""));
  const JsonValue* value =
      inspection && !inspection->items.empty() ? &inspection->items[0] : nullptr;
  for (const char* const key : {"GraphDriver", "Data", "UpperDir"})
    value = value == nullptr ? nullptr : value->find(key);
  return value == nullptr ? "" : value->text;
}

}  // namespace

std::string mount_point_of(const std::string& path) {
  std::error_code error;
  std::filesystem::path folder = std::filesystem::weakly_canonical(path, error);
  while (folder.has_relative_path() && device_of(folder.parent_path()) == device_of(folder))
    folder = folder.parent_path();
  return folder;
}

std::string largest_disk_user(const std::string& work) {
  constexpr std::uint64_t kBlockBytes = 512;
  // A task or volume is named only if it uses more than 1/100 of the disk.
  constexpr std::uint64_t kNotablePart = 100;
  const DiskCapacity capacity = DiskCapacity::of(work);
  const bool counts_files = capacity.scarce_resource() == "inodes";
  std::string largest;
  std::uint64_t most = (counts_files ? capacity.inodes : capacity.bytes) / kNotablePart;
  const auto measure = [&](std::string name, const std::vector<std::string>& roots) {
    std::uint64_t used = 0;
    const TreeVisitor count{.found = [&](int, const char*, const struct stat& about) {
      used += counts_files ? 1 : static_cast<std::uint64_t>(about.st_blocks) * kBlockBytes;
    }};
    for (const std::string& root : roots) {
      if (device_of(root) == device_of(work)) visit_tree(root, count);
    }
    if (used <= most) return;
    most = used;
    largest = std::move(name);
  };
  const auto name_of = [](const std::string& path) { return path.substr(path.rfind('/') + 1); };
  for (const TaskFolder& task : TaskFolder::leftovers(work, true)) {
    const std::string sandbox = task.sandbox();
    if (sandbox.empty()) continue;
    measure("the task " + name_of(task.path()),
            {sandbox, sandbox + ".root", docker_layer_of(task)});
  }
  for_each_entry(work + "/../../volumes/roles", [&](const std::string& role) {
    for_each_entry(role,
                   [&](const std::string& one) { measure("the volume " + name_of(one), {one}); });
  });
  if (largest.empty()) return "no sandbox or volume uses much of the disk";
  const auto amount = [&](std::uint64_t count) {
    return counts_files ? counted(count, "file") : readable_bytes(static_cast<double>(count));
  };
  return largest + " uses the most: " + amount(most) + " of " +
         amount(counts_files ? capacity.inodes : capacity.bytes);
}

}  // namespace meseta
