// Answers is the cache of a ConstraintFilter. It stores two kinds of results:
//
//     does the whole text 'rack-17' match regex 3?            -> yes      (a match)
//     does role 0 exclude agents with the values (ssd, -)?    -> no       (a verdict)
//
// Agents on which the selectors of a role find the same values form one class, and share a verdict.
// For example, a thousand agents in twenty racks need twenty verdicts. With constraints on
// hostnames, each agent is its own class, but each rack name is still matched only once against
// each regex.
//
// The cache has a limit on its estimated size in bytes. If a new entry does not fit, the whole
// cache is cleared. An entry that is too large even for an empty cache is not stored. None of this
// affects the results of the filter.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "engine/base/lookup.hpp"
#include "engine/base/text.hpp"

namespace meseta {

// The value that a selector finds on an agent.
struct FoundAttribute {
  enum class Kind : std::uint8_t { Absent, Text, NoText };

  Kind kind = Kind::Absent;
  meseta::Text text;

  friend bool operator==(const FoundAttribute&, const FoundAttribute&) = default;
};

class Answers {
 public:
  struct AgentClass {
    std::uint32_t role = 0;
    // The value that each selector of the role finds, in the order of the selectors.
    std::vector<FoundAttribute> found;

    friend bool operator==(const AgentClass&, const AgentClass&) = default;
  };

  explicit Answers(std::size_t bytes_max) : bytes_max_(bytes_max) {}

  [[nodiscard]] std::optional<bool> match(std::uint32_t regex, const Text& text) const;
  void remember_match(std::uint32_t regex, const Text& text, bool answer);

  [[nodiscard]] std::optional<bool> verdict(const AgentClass& agents) const;
  void remember_verdict(const AgentClass& agents, bool answer);

  [[nodiscard]] std::size_t bytes() const { return bytes_; }

 private:
  struct Match {
    std::uint32_t regex = 0;
    Text text;

    friend bool operator==(const Match&, const Match&) = default;
  };
  struct Hash {
    using is_avalanching = void;
    std::size_t operator()(const Match& match) const;
    std::size_t operator()(const AgentClass& agents) const;
  };

  // Accounts for a new entry of this size, and clears the cache first if the entry would not fit.
  // Returns false if the entry is too large even for an empty cache.
  bool make_room(std::size_t bytes);

  std::size_t bytes_max_;
  std::size_t bytes_ = 0;
  Lookup<Match, bool, Hash> matches_;
  Lookup<AgentClass, bool, Hash> verdicts_;
};

}  // namespace meseta
