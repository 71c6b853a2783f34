#include "backends/linux/services/master/answer_log.hpp"

#include <utility>

#include "backends/linux/services/master/entry_format.hpp"

namespace meseta {

namespace {

std::string answer_entry(const NamespaceChange& change) {
  return std::string(kAnswerEntries) + change.name + "/" + change.request_id;
}

}  // namespace

AnswerLog::AnswerLog(const RegistryEntries& entries) {
  for (const auto& [name, value] : entries) {
    if (!name.starts_with(kAnswerEntries)) continue;
    Answer answer;
    const auto body = entry_body(value);
    if (!body || !decode_entry(*body, answer)) continue;
    order_[answer.number] = name;
    answers_[name] = std::move(answer);
  }
}

std::optional<std::string> AnswerLog::find(const NamespaceChange& change) const {
  const auto found = answers_.find(answer_entry(change));
  if (found == answers_.end() || found->second.owner != change.owner) return std::nullopt;
  return found->second.text;
}

void AnswerLog::add(const NamespaceChange& change, std::string text,
                    std::vector<EntryChange>& changes) {
  if (change.request_id.empty()) return;
  if (text.size() > kTextBytesMax) text.resize(text.rfind('\n', kTextBytesMax) + 1);
  const std::string name = answer_entry(change);
  const std::uint64_t number = order_.empty() ? 1 : order_.rbegin()->first + 1;
  Answer& answer = answers_[name];
  order_.erase(answer.number);
  order_[number] = name;
  answer = {number, change.owner, std::move(text)};
  changes.push_back({name, entry_value({encoded_bytes(answer)})});
  if (order_.size() <= kAnswersMax) return;
  changes.push_back({order_.begin()->second});
  answers_.erase(order_.begin()->second);
  order_.erase(order_.begin());
}

}  // namespace meseta
