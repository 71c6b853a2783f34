#include "backends/linux/containers/common/health_words.hpp"

namespace meseta {

std::vector<std::string> health_words_of(const JsonValue& config) {
  const JsonValue* const check = config.find("Healthcheck");
  const JsonValue* const test = check == nullptr ? nullptr : check->find("Test");
  if (test == nullptr || test->items.size() < 2) return {};
  const bool needs_shell = test->items.front().text == "CMD-SHELL";
  if (!needs_shell && test->items.front().text != "CMD") return {};
  std::vector<std::string> words;
  for (const char* const key : {"Interval", "Timeout", "StartPeriod", "StartInterval", "Retries"}) {
    const JsonValue* const number = check->find(key);
    words.push_back(number != nullptr && number->kind == JsonValue::Kind::Number ? number->text
                                                                                 : "0");
  }
  const JsonValue* const shell = config.find("Shell");
  if (needs_shell && shell != nullptr && !shell->items.empty()) {
    for (const JsonValue& word : shell->items) words.push_back(word.text);
  } else if (needs_shell) {
    words.insert(words.end(), {"/bin/sh", "-c"});
  }
  for (std::size_t i = 1; i < test->items.size(); ++i) words.push_back(test->items[i].text);
  return words;
}

}  // namespace meseta
