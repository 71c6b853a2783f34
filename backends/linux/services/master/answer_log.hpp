// AnswerLog is the memory of the latest changes of all namespaces, by their request ids. An answer
// is stored together with its change, and outlasts a namespace that the change has ended.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "backends/linux/io/store/registry_store.hpp"
#include "backends/linux/services/master/namespace_change.hpp"

namespace meseta {

class AnswerLog {
 public:
  static constexpr std::size_t kAnswersMax = 4096;
  static constexpr std::size_t kTextBytesMax = 2048;  // Later lines are not repeated.

  explicit AnswerLog(const RegistryEntries& entries);

  [[nodiscard]] std::optional<std::string> find(const NamespaceChange& change) const;
  void add(const NamespaceChange& change, std::string text, std::vector<EntryChange>& changes);

 private:
  struct Answer {
    std::uint64_t number = 0;
    std::string owner;
    std::string text;

    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      services::visit_all(v, self.number, self.owner, self.text);
    }
  };

  std::map<std::string, Answer> answers_;       // By the entry's name.
  std::map<std::uint64_t, std::string> order_;  // Those names, the oldest first.
};

}  // namespace meseta
