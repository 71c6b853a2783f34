// ForeignAgentIds are ids of agents that a framework has named, and that no master can have given.
//
// The engine gets an AgentId that stands for such a text and belongs to no agent. Its answer has
// that AgentId again, and the framework must get the text.
#pragma once

#include <cstddef>
#include <deque>
#include <map>
#include <string>
#include <string_view>

#include "engine/base/id.hpp"

namespace meseta::api {

class ForeignAgentIds {
 public:
  static constexpr std::size_t kBytesMax = 4U << 20U;  // With more, the oldest are forgotten.

  [[nodiscard]] static AgentId stand_in(std::string_view text);
  [[nodiscard]] static bool is_stand_in(AgentId id) { return id.epoch > kEpochMax.value; }

  void add(const std::string& text);
  // Empty if it is not known.
  [[nodiscard]] std::string text_of(AgentId id) const;

 private:
  static constexpr std::size_t kEntryBytes = 96;  // Besides the text.

  std::map<AgentId, std::string> texts_;
  std::deque<AgentId> order_;
  std::size_t bytes_ = 0;
};

}  // namespace meseta::api
