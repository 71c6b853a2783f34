// The parts of a TaskSpec are its variables, files, ports, volumes, health check and constraints.
#pragma once

#include <cstdint>
#include <string>

#include "engine/base/time.hpp"
#include "engine/event/supervision.hpp"
#include "services/visit_all.hpp"

namespace meseta::services {

// An environment variable, or a file in the sandbox.
struct NamedText {
  std::string name;
  std::string text;
  std::string source;  // The file that has the text, until it is read. Simulations never read it.

  friend bool operator==(const NamedText&, const NamedText&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.name, self.text, self.source);
  }
};

struct Port {
  std::uint32_t inner = 0;  // In a container with a network of its own. 0: the same as `host`.
  std::uint32_t host = 0;   // On the agent. 0 in a spec: any port that is offered.
  std::string name;
  bool udp = false;

  friend bool operator==(const Port&, const Port&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.inner, self.host, self.name, self.udp);
  }
};

struct Volume {
  std::string host;
  std::string inner;
  bool read_only = false;

  friend bool operator==(const Volume&, const Volume&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.host, self.inner, self.read_only);
  }
};

struct Health {
  CheckKind kind = CheckKind::None;
  std::string target;      // The path of an HTTP check, or the command.
  std::uint32_t port = 0;  // An index into the task's ports.
  Duration interval;
  Duration timeout;
  Duration grace;
  std::uint32_t failures_max = 0;

  friend bool operator==(const Health&, const Health&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.kind, self.target, self.port, self.interval, self.timeout, self.grace,
              self.failures_max);
  }
};

// A condition on a property of an agent, see property_of().
struct Constraint {
  enum class Kind : std::uint8_t { Exists, Equals, Matches };

  std::string property;
  Kind kind = Kind::Exists;
  bool negated = false;
  std::string text;

  friend bool operator==(const Constraint&, const Constraint&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.property, self.kind, self.negated, self.text);
  }
};

// What a task does in the simulator, where no program runs.
struct Behavior {
  enum class Outcome : std::uint8_t { Works, Fails, Unhealthy };

  Outcome outcome = Outcome::Works;
  Duration after = seconds(1);  // Until it fails, or until a job finishes.

  friend bool operator==(const Behavior&, const Behavior&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.outcome, self.after);
  }
};

}  // namespace meseta::services
