// ForeignAgentIds remembers agent ids that a framework has used, but that no Meseta master can have
// assigned.
//
// For such an id, the engine gets a placeholder AgentId that belongs to no agent. The engine's
// answer contains the placeholder, and this class maps it back to the original text for the
// framework.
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
  // The memory limit. When it is exceeded, the oldest ids are forgotten.
  static constexpr std::size_t kBytesMax = 4U << 20U;

  [[nodiscard]] static AgentId placeholder(std::string_view text);
  [[nodiscard]] static bool is_placeholder(AgentId id) { return id.epoch > kEpochMax.value; }

  void add(const std::string& text);
  // Returns the original text for the placeholder `id`, or an empty string if the id is not known.
  [[nodiscard]] std::string text_of(AgentId id) const;

 private:
  // The memory that is counted for each entry in addition to its text.
  static constexpr std::size_t kEntryBytes = 96;

  std::map<AgentId, std::string> texts_;
  std::deque<AgentId> order_;
  std::size_t bytes_ = 0;
};

}  // namespace meseta::api
