#include "api/foreign_agent_ids.hpp"

#include "engine/base/digest.hpp"

namespace meseta::api {

AgentId ForeignAgentIds::placeholder(std::string_view text) {
  Digest digest;
  digest.fold_bytes(text.data(), text.size());
  return {.epoch = kEpochMax.value + 1 + static_cast<std::uint32_t>(digest.high() >> 36U),
          .number = static_cast<std::uint32_t>(digest.low())};
}

void ForeignAgentIds::add(const std::string& text) {
  const AgentId id = placeholder(text);
  if (!texts_.try_emplace(id, text).second) return;
  order_.push_back(id);
  for (bytes_ += kEntryBytes + text.size(); bytes_ > kBytesMax; order_.pop_front()) {
    bytes_ -= kEntryBytes + texts_.extract(order_.front()).mapped().size();
  }
}

std::string ForeignAgentIds::text_of(AgentId id) const {
  const auto found = texts_.find(id);
  return found == texts_.end() ? "" : found->second;
}

}  // namespace meseta::api
