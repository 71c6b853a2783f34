#include "backends/linux/containers/common/network_members.hpp"

#include <unistd.h>

#include <condition_variable>
#include <filesystem>
#include <mutex>
#include <set>
#include <system_error>
#include <utility>

#include "backends/linux/containers/common/init_folder.hpp"
#include "backends/linux/containers/common/network_folder.hpp"
#include "backends/linux/containers/common/sandbox.hpp"
#include "backends/linux/containers/common/task_folder.hpp"

namespace meseta {

namespace {

constexpr const char* kNetworkMembers = "/members/";
constexpr const char* kConnectedMark = "/connected";

// BusyNetworks is the set of network folders that are currently locked. Each network is locked
// separately, because a network plugin can take a long time.
struct BusyNetworks {
  std::mutex mutex;
  std::condition_variable freed;
  std::set<std::string> folders;
};

BusyNetworks& busy_networks() {
  static BusyNetworks busy;
  return busy;
}

}  // namespace

void plan_shared_network(const ContainerConfig& container, ContainerPlan::Network& network) {
  network.folder = NetworkFolder::of(container_name(container.parent)).path();
  network.member = container.id;
}

NetworkMembers::NetworkMembers(std::string folder) : folder_(std::move(folder)) {
  BusyNetworks& busy = busy_networks();
  std::unique_lock lock(busy.mutex);
  busy.freed.wait(lock, [&] { return busy.folders.insert(folder_).second; });
}

NetworkMembers::~NetworkMembers() {
  BusyNetworks& busy = busy_networks();
  const std::scoped_lock lock(busy.mutex);
  busy.folders.erase(folder_);
  busy.freed.notify_all();
}

bool NetworkMembers::connected() const {
  return access((folder_ + kConnectedMark).c_str(), F_OK) == 0;
}

Result<void> NetworkMembers::add(const std::string& container, const std::string& task) const {
  std::error_code error;
  std::filesystem::create_directory(folder_ + kNetworkMembers, error);
  if (!error) std::filesystem::create_symlink(task, folder_ + kNetworkMembers + container, error);
  if (!error) std::filesystem::create_directory(folder_ + kConnectedMark, error);
  if (error) return refuse("cannot write to " + folder_ + ": " + error.message());
  return {};
}

bool NetworkMembers::remove(const std::string& container) const {
  if (!container.empty()) ::unlink((folder_ + kNetworkMembers + container).c_str());
  if (!tasks().empty()) return false;
  rmdir((folder_ + kConnectedMark).c_str());
  return true;
}

std::uint64_t NetworkMembers::cpus_milli() const {
  std::uint64_t sum = 0;
  for (const std::string& task : tasks()) sum += InitFolder(task).plan().network.cpus_milli;
  return sum;
}

std::vector<std::string> NetworkMembers::tasks() const {
  std::vector<std::string> all;
  std::error_code error;
  for (const auto& link : std::filesystem::directory_iterator(folder_ + kNetworkMembers, error)) {
    std::string task = std::filesystem::read_symlink(link.path(), error);
    if (TaskFolder::belongs_to(task, link.path().filename())) all.push_back(std::move(task));
  }
  return all;
}

}  // namespace meseta
