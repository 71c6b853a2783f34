// The parts of a TaskSpec are its variables, files, ports, volumes, sidecars and so on.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/base/time.hpp"
#include "engine/event/supervision.hpp"
#include "placement/condition.hpp"
#include "services/visit_all.hpp"

namespace meseta::services {

// An environment variable, or a file in the sandbox.
struct NamedText {
  std::string name;
  std::string text;
  std::string source;   // The file that has the text, until it is read. Simulations never read it.
  bool secret = false;  // Earlier encodings lack it, so it does not make another version.
  bool reference = false;  // The text is the name of a secret of the agents.

  friend bool operator==(const NamedText& a, const NamedText& b) {
    return a.name == b.name && a.text == b.text && a.source == b.source &&
           a.reference == b.reference;
  }
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.name, self.text, self.source);
    visit_later(v, self.secret, self.reference);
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

using Ip = std::uint32_t;  // 10.0.0.1 is 0x0a000001. 0: none.

// A port of all agents that leads to a service in the private network.
struct PublishedPort {
  std::uint16_t port = 0;
  std::uint16_t to = 0;
  bool udp = false;
  bool loopback = false;      // Only programs of the machine itself reach it.
  bool keeps_client = false;  // It leads only to instances of that agent, which see the client.

  // Differs for all ports that can be open together.
  [[nodiscard]] std::uint32_t key() const { return port + (udp ? 1U << 16U : 0U); }

  friend bool operator==(const PublishedPort&, const PublishedPort&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.port, self.to, self.udp, self.loopback, self.keeps_client);
  }
};

// A part of the private network that a service has joined. Two services reach each other only if
// they share one.
struct JoinedNetwork {
  std::string name;
  bool internal = false;  // True if this network does not lead to the outside.
  bool external = false;  // True if the file expects other namespaces in this network.
  std::vector<std::string> aliases = {};      // More names of the service in this network, sorted.
  std::vector<std::string> shared_with = {};  // The namespaces of other accounts that may join.

  friend bool operator==(const JoinedNetwork&, const JoinedNetwork&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.name, self.internal, self.external, self.aliases, self.shared_with);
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
  // Whether the HEALTHCHECK of the image counts. With any value but Unnamed, `kind` is None.
  enum class OfImage : std::uint8_t { Unnamed, Used, Disabled };

  CheckKind kind = CheckKind::None;
  std::string target;      // The path of an HTTP check, or the command.
  std::uint32_t port = 0;  // An index into the task's ports.
  Duration interval;
  Duration timeout;
  Duration grace;
  std::uint32_t failures_max = 0;
  std::vector<std::string> arguments = {};  // A command for which no shell is needed, or empty.
  // If the check of the image is used, the times and `failures_max` replace those of the image,
  // unless they are 0.
  OfImage of_image = OfImage::Unnamed;
  Duration grace_interval = {};  // The interval of the image's check during `grace`.

  [[nodiscard]] bool follows_image() const { return of_image == OfImage::Used; }

  friend bool operator==(const Health&, const Health&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.kind, self.target, self.port, self.interval, self.timeout, self.grace,
              self.failures_max);
    visit_for_compose(v, self.arguments, self.of_image, self.grace_interval);
  }
};

// A condition on a property of an agent, see property_of().
using Constraint = placement::Condition;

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

// The persistent volume of each instance.
struct Data {
  std::string path;  // Absolute: in the container. Otherwise in the sandbox. Empty: there is none.
  std::uint32_t megabytes = 0;

  [[nodiscard]] bool empty() const { return path.empty(); }
  // Where the volume is in the sandbox.
  [[nodiscard]] std::string folder() const { return path.starts_with('/') ? "data" : path; }

  friend bool operator==(const Data&, const Data&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.path, self.megabytes);
  }
};

// A file in the sandbox that is filled with the addresses of services.
struct Template {
  NamedText file;
  std::vector<std::string> services;  // Those that its text names, sorted.
  std::string signal;  // Such as `HUP`, sent when it is filled again. Empty: a restart.

  friend bool operator==(const Template&, const Template&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.file, self.services, self.signal);
  }
};

// A sidecar, or a step before the start. It shares sandbox and network with its instance.
struct Companion {
  std::string name;
  std::string image;
  std::string command;
  std::string resources;
  std::string user;
  std::vector<NamedText> environment;  // In addition to that of the instance.
  bool before_steps = false;           // Of a sidecar, like the next.
  bool restarts = false;               // The agent starts it again when it fails.

  friend bool operator==(const Companion&, const Companion&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.name, self.image, self.command, self.resources, self.user, self.environment);
    visit_for_availability(v, self.before_steps, self.restarts);
  }
};

}  // namespace meseta::services
