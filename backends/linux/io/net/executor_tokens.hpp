// ExecutorTokens issues and verifies the tokens with which executors authenticate to their agent.
//
// A token is a JWT signed with HS256. It names the framework, the executor and its container in the
// claims `fid`, `eid` and `cid`, as in Mesos. The agent stores the signing key in its folder, so
// tokens stay valid when the agent restarts.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "engine/base/result.hpp"

namespace meseta {

class ExecutorTokens {
 public:
  struct Claims {
    std::string framework;
    std::string executor;
    std::string container;
    friend bool operator==(const Claims&, const Claims&) = default;
  };

  // Loads the signing key from `folder`, or creates it there if it does not exist.
  [[nodiscard]] static Result<ExecutorTokens> load_or_create(const std::string& folder);

  [[nodiscard]] std::string issue(const Claims& claims) const;
  // Verifies `token` and returns its claims. Returns nothing if this agent did not issue the token.
  [[nodiscard]] std::optional<Claims> verify(const std::string& token) const;

 private:
  explicit ExecutorTokens(std::string key) : key_(std::move(key)) {}

  std::string key_;
};

}  // namespace meseta
