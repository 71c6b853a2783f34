#include "backends/linux/containers/launcher/nested_folder.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <utility>

#include "backends/linux/io/os/durable_file.hpp"
#include "backends/linux/io/os/folder_tree.hpp"
#include "backends/linux/io/os/read_file.hpp"

namespace meseta {

namespace {

constexpr const char* kNestedRecords = "/nested";
constexpr const char* kNestedUserFile = "/user";

}  // namespace

NestedFolder::NestedFolder(std::string task_folder, api::ContainerPath container)
    : task_folder_(std::move(task_folder)), container_(std::move(container)) {}

bool NestedFolder::is_used(const std::string& task_folder) {
  return access((task_folder + kNestedRecords).c_str(), F_OK) == 0;
}

std::string NestedFolder::path() const {
  std::string path = task_folder_;
  for (const std::string& id : container_) path.append(kNestedRecords).append("/").append(id);
  return path;
}

// Only the folders below the task's folder are created. The task's folder itself must not be
// created again, because the task may just have ended.
Result<void> NestedFolder::make(const std::string& user) const {
  remove();
  std::string path = task_folder_;
  for (const std::string& id : container_) {
    for (const std::string& step : {std::string(kNestedRecords), "/" + id}) {
      path += step;
      if (mkdir(path.c_str(), 0700) != 0 && errno != EEXIST)
        return refuse("cannot create " + path + ": " + strerror(errno));
    }
  }
  return user.empty() ? Result<void>() : write_durably(path + kNestedUserFile, user);
}

std::string NestedFolder::user() const { return read_file(path() + kNestedUserFile).value_or(""); }

std::vector<std::string> NestedFolder::children() const {
  std::vector<std::string> ids;
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(path() + kNestedRecords, error))
    ids.push_back(entry.path().filename());
  return ids;
}

void NestedFolder::remove() const { remove_tree(path()); }

}  // namespace meseta
