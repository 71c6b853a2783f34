// ExecutorSecrets is the view of the secret store for one executor, its tasks and their nested
// containers. They share a process or a sandbox, so all of them can get a secret that one of them
// has read.
//
//   1. An executor may run tasks of several roles, or it may read from the secret store, but not
//      both. Whichever is attempted second is refused. Tasks that have ended still count.
//   2. Before either of the two happens, it is recorded in the file `role` of each TaskFolder that
//      was passed to store_in() or recover().
//
// This class is thread-safe.
#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <utility>

#include "backends/linux/containers/common/task_folder.hpp"
#include "modules/secret_resolver.hpp"

namespace meseta {

class ExecutorSecrets final : public SecretResolver {
 public:
  // `role` is the role of the executor's first task. An empty role means that it is unknown, and
  // the executor then cannot read any secret.
  ExecutorSecrets(std::shared_ptr<const SecretResolver> store, std::string role)
      : store_(std::move(store)), role_(std::move(role)) {}

  [[nodiscard]] std::string role() const;
  // Records that the executor gets a task of `role`. If an error is returned, the task must not be
  // delivered to the executor.
  [[nodiscard]] Result<void> admit(const std::string& role);
  // Reads a secret from the store, which must not be null. Returns an error if the executor has had
  // tasks of several roles.
  [[nodiscard]] Result<std::string> resolve(const SecretRequest& request) const override;

  // Stores this object's state in `folder`, now and after each change. `folder` belongs to the
  // executor or to a task of one of its groups, and its container must outlive the agent's process.
  [[nodiscard]] Result<void> store_in(const TaskFolder& folder);
  void recover(const TaskFolder& folder);

 private:
  // History says whether the executor has accepted tasks of several roles, has received secrets, or
  // has done neither. It may never do both. The file `role` in a task folder stores the character
  // of this value, then a space, and then the executor's role.
  enum class History : char { Neither = '-', SeveralRoles = 'r', Secrets = 's' };

  // The following three functions must be called with the mutex held.
  [[nodiscard]] Result<void> check_one_role() const;
  [[nodiscard]] Result<void> record(History past) const;
  [[nodiscard]] Result<void> write_to(const std::string& folder, History past) const;

  std::shared_ptr<const SecretResolver> store_;
  mutable std::mutex mutex_;
  std::string role_;
  mutable History history_ = History::Neither;
  // The task folders that store this object's state. Each path maps to the id of its container.
  std::map<std::string, std::string> folders_;
};

}  // namespace meseta
