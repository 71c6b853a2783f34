#include "backends/linux/containers/secrets/executor_secrets.hpp"

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <fstream>

#include "backends/linux/io/os/read_file.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr const char* kExecutorRoleFile = "/role";

}  // namespace

std::string ExecutorSecrets::role() const {
  const std::lock_guard lock(mutex_);
  return role_;
}

Result<void> ExecutorSecrets::admit(const std::string& role) {
  const std::lock_guard lock(mutex_);
  if (role_.empty() || role == role_) return {};
  if (history_ != History::Secrets) return record(History::SeveralRoles);
  return refuse("executor.executor_id: the executor has secrets of role '" + role_ +
                "', but the task has role '" + role + "'; use a separate executor for each role");
}

Result<std::string> ExecutorSecrets::resolve(const SecretRequest& request) const {
  std::unique_lock lock(mutex_);
  TRY(check_one_role());
  lock.unlock();  // Release the mutex, because the store can block.
  auto value = store_->resolve(request);
  TRY(value);
  lock.lock();
  TRY(check_one_role());
  TRY(record(History::Secrets));
  return value;
}

Result<void> ExecutorSecrets::store_in(const TaskFolder& folder) {
  const std::lock_guard lock(mutex_);
  if (role_.empty()) return {};
  std::erase_if(folders_,
                [](const auto& one) { return !TaskFolder::belongs_to(one.first, one.second); });
  folders_[folder.path()] = folder.container();
  return write_to(folder.path(), history_);
}

void ExecutorSecrets::recover(const TaskFolder& folder) {
  const std::string text = read_file(folder.path() + kExecutorRoleFile).value_or("");
  if (text.size() <= 2) return;
  const std::lock_guard lock(mutex_);
  folders_[folder.path()] = folder.container();
  role_ = text.substr(2);
  if (history_ == History::Neither) history_ = static_cast<History>(text.front());
}

Result<void> ExecutorSecrets::check_one_role() const {
  if (role_.empty()) {
    return refuse("the executor started before the agent had a secret store; use a new executor");
  }
  if (history_ != History::SeveralRoles) return {};
  return refuse(
      "the executor has run tasks of several roles; use a separate executor for each role");
}

// Writes `past` to all task folders, even if it has not changed, because an earlier agent process
// can have exited after writing only some of them.
Result<void> ExecutorSecrets::record(History past) const {
  for (const auto& [folder, container] : folders_) {
    if (!TaskFolder::belongs_to(folder, container)) continue;
    auto written = write_to(folder, past);
    if (!written && TaskFolder::belongs_to(folder, container)) return written;
  }
  history_ = past;
  return {};
}

// The file is not synced, because no executor survives a crash of the machine.
Result<void> ExecutorSecrets::write_to(const std::string& folder, History past) const {
  const std::string path = folder + kExecutorRoleFile;
  const std::string text = std::string{static_cast<char>(past), ' '} + role_;
  if (read_file(path) == text) return {};
  const std::string draft = path + ".new";
  std::ofstream file(draft);
  file << text << std::flush;
  if (file && std::rename(draft.c_str(), path.c_str()) == 0) return {};
  return refuse("cannot write " + path + ": " + strerror(errno));
}

}  // namespace meseta
