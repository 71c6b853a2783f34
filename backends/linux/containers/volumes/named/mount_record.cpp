#include "backends/linux/containers/volumes/named/mount_record.hpp"

#include <filesystem>
#include <sstream>

#include "backends/linux/containers/common/init_folder.hpp"
#include "backends/linux/containers/common/task_folder.hpp"
#include "backends/linux/containers/volumes/named/named_volumes.hpp"
#include "backends/linux/io/os/durable_file.hpp"
#include "backends/linux/io/os/percent.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

std::string mount_records_in(const std::string& work) {
  return named_volumes_in(work) + "/mounts/";
}

}  // namespace

std::vector<Result<MountRecord>> MountRecord::read_all(const std::string& work) {
  namespace fs = std::filesystem;
  std::vector<Result<MountRecord>> all;
  std::error_code error;
  for (const auto& entry : fs::directory_iterator(mount_records_in(work), error)) {
    const fs::path& path = entry.path();
    std::istringstream words(read_file(path).value_or(""));
    MountRecord record{.id = path.filename()};
    FrameworkId& framework = record.task.framework;
    std::string task;
    std::string origin;
    words >> record.driver >> record.name >> record.container >> framework.cluster.value >>
        framework.epoch >> framework.number >> task >> origin;
    origin = percent_decoded(origin);
    const bool copied =
        fs::exists(origin, error) && !fs::equivalent(origin, path.parent_path(), error);
    if (copied || path.extension() == ".new") {
      fs::remove(path, error);
    } else if (!words) {
      all.emplace_back(refuse(path.string() + ": invalid; its volume may stay mounted"));
    } else {
      record.task.name = Text(percent_decoded(task));
      all.emplace_back(std::move(record));
    }
  }
  return all;
}

std::string MountRecord::text(const std::string& work) const {
  return driver + " " + name + " " + container + " " +
         std::to_string(task.framework.cluster.value) + " " + std::to_string(task.framework.epoch) +
         " " + std::to_string(task.framework.number) + " " + percent_encoded(task.name.view()) +
         " " + percent_encoded(mount_records_in(work)) + "\n";
}

Result<void> MountRecord::write(const std::string& work, const std::string& id,
                                const std::string& text) {
  TRY(make_in_named_volumes(work, "mounts"));
  const std::string path = mount_records_in(work) + id;
  const auto written = write_durably(path, text);
  return written ? written : refuse(path + ": " + written.error().message);
}

void MountRecord::remove(const std::string& work) const {
  std::error_code error;
  std::filesystem::remove(mount_records_in(work) + id, error);
}

bool MountRecord::container_runs(const std::string& work) const {
  const TaskFolder folder(work, task.framework, task.name);
  return TaskFolder::belongs_to(folder.path(), container) &&
         InitFolder(folder.path()).has_live_init();
}

}  // namespace meseta
