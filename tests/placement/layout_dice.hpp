// Dice makes small random layouts, with few names so that their rules often meet.
#pragma once

#include <array>
#include <cstdint>
#include <random>
#include <string>
#include <vector>

#include "placement/rule_index.hpp"

namespace meseta::placement::testing {

class Dice {
 public:
  explicit Dice(std::uint32_t seed) : random_(seed) {}

  std::uint32_t below(std::size_t end) { return random_() % end; }

  Layout layout() {
    Layout made;
    for (std::uint32_t of = 0; of < 4; ++of) {
      AgentProperties terms{.labels = labels()};
      if (below(3) == 0) terms.taints = {{letter(), letter(), static_cast<Effect>(below(2))}};
      if (below(3) == 0) terms.tasks_max = below(5);
      made.classes.push_back({{}, terms});
      for (std::uint32_t left = 1 + below(2); left > 0; --left) {
        made.agents.push_back({std::string(1, static_cast<char>('a' + made.agents.size())), of});
      }
    }
    for (int i = 0; i < 5; ++i) made.kinds.push_back(rules());
    return made;
  }

 private:
  std::string letter() { return below(2) == 0 ? "a" : "b"; }
  std::string property() { return below(4) == 0 ? "hostname" : letter(); }
  std::vector<Label> labels() {
    std::vector<Label> made;
    for (const char* const name : {"a", "b"}) {
      if (below(6) > 0) made.push_back({name, letter()});
    }
    return made;
  }
  Selector selector() {
    constexpr std::array kKinds{Condition::Kind::Exists, Condition::Kind::Equals,
                                Condition::Kind::In};
    Selector made(below(3));
    for (Condition& one : made) {
      one = {property(), kKinds.at(below(3)), below(4) == 0, letter()};
      if (one.kind == Condition::Kind::In) one.text += "," + letter();
    }
    return made;
  }
  Rules rules() {
    Rules made{.labels = labels()};
    if (below(4) == 0) made.constraints = selector();
    while (below(5) == 0) made.any_of.push_back(selector());
    while (below(8) == 0) made.volumes.push_back({{selector(), selector()}});
    while (below(6) == 0) made.host_ports.push_back({.number = below(2), .protocol = letter()});
    while (below(4) == 0) made.affinity.push_back({selector(), property()});
    while (below(6) == 0) made.anti_affinity.push_back({selector(), property()});
    while (below(2) == 0) {
      made.spread.push_back({selector(), property(), below(3), 3 * below(2), 1 + below(3),
                             below(2) == 0, below(2) == 0});
    }
    while (below(2) == 0) {
      Toleration& one = made.tolerations.emplace_back();
      if (below(4) > 0) one.key = letter();
      if (below(2) == 0) one.value = letter();
      if (below(2) == 0) one.effect = static_cast<Effect>(below(2));
    }
    return made;
  }

  std::mt19937 random_;
};

}  // namespace meseta::placement::testing
