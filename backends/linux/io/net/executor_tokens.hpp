// ExecutorTokens are how the executors of an agent authenticate.
//
// A token (JWT, HS256) names the framework, the executor and its container: the claims `fid`, `eid`
// and `cid` of Mesos. The agent keeps its key in its folder, so tokens stay valid after a restart.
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

  // Creates the key if `folder` has none.
  [[nodiscard]] static Result<ExecutorTokens> in(const std::string& folder);

  [[nodiscard]] std::string issue(const Claims& claims) const;
  // None if this agent has not issued the token.
  [[nodiscard]] std::optional<Claims> claims(const std::string& token) const;

 private:
  explicit ExecutorTokens(std::string key) : key_(std::move(key)) {}

  std::string key_;
};

}  // namespace meseta
