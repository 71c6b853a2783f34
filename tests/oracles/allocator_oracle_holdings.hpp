// OracleHoldings is the list of all granted resources that were not given back.
//
// Each query reads the whole list, or all entries of its agent.
#pragma once

#include <functional>
#include <map>

#include "tests/oracles/allocator_oracle_terms.hpp"

namespace meseta::oracles {

class OracleHoldings {
 public:
  void add(const OracleClient& client, AgentId agent, const Resources& resources);
  void take(const OracleClient& client, AgentId agent, const Resources& resources);

  // The part of these resources that no client holds, including shared volumes.
  [[nodiscard]] Resources unheld(AgentId agent, const Resources& resources) const;
  // The free part of a total.
  [[nodiscard]] Resources free(AgentId agent, const Resources& total) const;

  // The sum for a group of clients. A shared volume counts once.
  using Counts = std::function<bool(const OracleClient&)>;
  [[nodiscard]] Quantities sum(const Counts& counts) const;

  [[nodiscard]] const auto& all() const { return held_; }

 private:
  [[nodiscard]] bool held(AgentId agent, const Resource& volume) const;

  std::map<AgentId, std::map<OracleClient, Resources>> held_;
};

}  // namespace meseta::oracles
