// ExecutorSecrets is the store of secrets as one executor, its tasks and their nested containers
// see it. They share a process or a sandbox, so what one of them has read, all can get.
//
//   1. An executor has tasks of several roles, or it reads from the store. Whichever comes second
//      is refused. Tasks that have ended count too.
//   2. Either is noted in the file `role` of each kept TaskFolder before it happens.
//
// Any thread may use it.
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
  // `role`: that of its first task; empty: unknown, so it can read nothing.
  ExecutorSecrets(std::shared_ptr<const SecretResolver> store, std::string role)
      : store_(std::move(store)), role_(std::move(role)) {}

  [[nodiscard]] std::string role() const;
  // Refused: a task of this role must not reach the executor.
  [[nodiscard]] Result<void> admit(const std::string& role);
  // Needs a store that is not null.
  [[nodiscard]] Result<std::string> resolve(const SecretRequest& request) const override;

  // `folder`: of the executor or of a task of its groups, which outlives the agent's process.
  [[nodiscard]] Result<void> keep_in(const TaskFolder& folder);
  void recover(const TaskFolder& folder);

 private:
  // The first letter of the file. A space and the role follow.
  enum class Past : char { Neither = '-', SeveralRoles = 'r', Secrets = 's' };

  // With the mutex held.
  [[nodiscard]] Result<void> check_one_role() const;
  [[nodiscard]] Result<void> note(Past past) const;
  [[nodiscard]] Result<void> write_to(const std::string& folder, Past past) const;

  std::shared_ptr<const SecretResolver> store_;
  mutable std::mutex mutex_;
  std::string role_;
  mutable Past past_ = Past::Neither;
  std::map<std::string, std::string> folders_;  // Their paths, and the ids of their containers.
};

}  // namespace meseta
