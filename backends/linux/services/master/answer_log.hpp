// AnswerLog remembers the answers to the latest changes of all namespaces by request id, so that a
// repeated request gets its first answer again. An answer is stored in the registry together with
// its change, and is kept even if the change has removed the namespace.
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
  // The maximum size of a stored answer. Lines beyond it are missing when the answer is repeated.
  static constexpr std::size_t kTextBytesMax = 2048;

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

  // The answers, keyed by the name of their registry entry.
  std::map<std::string, Answer> answers_;
  // The keys of `answers_`, ordered from the oldest answer to the newest.
  std::map<std::uint64_t, std::string> order_;
};

}  // namespace meseta
