// This file defines the parts of a TaskSpec, such as its variables, files, ports, volumes and
// sidecars.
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
  // The path of the file from which `text` is to be read. It is set only until the file has been
  // read. Simulations never read the file.
  std::string source;
  // True if the text is a secret. Earlier encodings lack this flag, so operator== ignores it and it
  // does not cause a new version.
  bool secret = false;
  // True if `text` is not the value itself, but the name of a secret that the agents have.
  bool reference = false;

  friend bool operator==(const NamedText& a, const NamedText& b) {
    return a.name == b.name && a.text == b.text && a.source == b.source &&
           a.reference == b.reference;
  }
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.name, self.text, self.source);
    visit_for_namespaces(v, self.secret, self.reference);
  }
};

struct Port {
  // The port inside a container that has its own network. 0 means the same port as `host`.
  std::uint32_t inner = 0;
  // The port on the agent. In a TaskSpec, 0 means any port that is offered.
  std::uint32_t host = 0;
  std::string name;
  bool udp = false;

  friend bool operator==(const Port&, const Port&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.inner, self.host, self.name, self.udp);
  }
};

// An IPv4 address as a number. For example, 10.0.0.1 is 0x0a000001. 0 means no address.
using Ip = std::uint32_t;

// A PublishedPort is a port that every agent opens and forwards to a service in the private
// network.
struct PublishedPort {
  std::uint16_t port = 0;
  std::uint16_t to = 0;
  bool udp = false;
  // True if only programs on the agent's own machine can connect to the port.
  bool loopback = false;
  // True if an agent forwards the port only to its own instances, which then see the client's real
  // address.
  bool keeps_client_ip = false;

  // Returns a number that combines the port and the protocol. Two published ports conflict if their
  // keys are equal.
  [[nodiscard]] std::uint32_t key() const { return port + (udp ? 1U << 16U : 0U); }

  friend bool operator==(const PublishedPort&, const PublishedPort&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.port, self.to, self.udp, self.loopback, self.keeps_client_ip);
  }
};

// A JoinedNetwork is a named part of the private network that a service has joined. Two services
// can reach each other only if they have a network in common.
struct JoinedNetwork {
  std::string name;
  bool internal = false;  // True if this network has no route to the outside world.
  // True if the file expects services of other namespaces to be in this network.
  bool external = false;
  std::vector<std::string> aliases = {};  // Further names of the service in this network, sorted.
  // The namespaces of other accounts that may join this network.
  std::vector<std::string> shared_with = {};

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
  // Says whether the image's HEALTHCHECK is used. Unnamed means that the file says nothing about
  // it. With any other value, `kind` is None.
  enum class ImageCheck : std::uint8_t { Unnamed, Used, Disabled };

  CheckKind kind = CheckKind::None;
  std::string target;      // The URL path for an HTTP check, or the command for a command check.
  std::uint32_t port = 0;  // The port to check, as an index into the task's list of ports.
  Duration interval;
  Duration timeout;
  Duration grace;
  std::uint32_t failures_max = 0;
  // The check command as a list of arguments, which runs without a shell. Empty if `target` has the
  // command.
  std::vector<std::string> arguments = {};
  // Says whether the image's HEALTHCHECK is used. If it is, each of the durations and
  // `failures_max` in this struct overrides the image's value, unless it is 0.
  ImageCheck image_check = ImageCheck::Unnamed;
  // The interval at which the image's check runs during the `grace` period.
  Duration grace_interval = {};

  [[nodiscard]] bool follows_image() const { return image_check == ImageCheck::Used; }

  friend bool operator==(const Health&, const Health&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.kind, self.target, self.port, self.interval, self.timeout, self.grace,
              self.failures_max);
    visit_for_compose(v, self.arguments, self.image_check, self.grace_interval);
  }
};

// A condition on a property of an agent, such as its hostname or an attribute. See property_of().
using Constraint = placement::Condition;

// Behavior describes what a task does in the simulator, where no real program runs.
struct Behavior {
  enum class Outcome : std::uint8_t { Works, Fails, Unhealthy };

  Outcome outcome = Outcome::Works;
  Duration after = seconds(1);  // The time until the task fails or, for a job, until it finishes.

  friend bool operator==(const Behavior&, const Behavior&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.outcome, self.after);
  }
};

// Data describes the persistent volume that each instance of a service gets.
struct Data {
  // Where the volume is mounted. An absolute path is in the container, and a relative path is in
  // the sandbox. Empty if the service has no volume.
  std::string path;
  std::uint32_t megabytes = 0;

  [[nodiscard]] bool empty() const { return path.empty(); }
  // Returns the path of the volume relative to the sandbox.
  [[nodiscard]] std::string folder() const { return path.starts_with('/') ? "data" : path; }

  friend bool operator==(const Data&, const Data&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.path, self.megabytes);
  }
};

// A Template is a file in an instance's sandbox into which the addresses of services are written.
struct Template {
  NamedText file;
  std::vector<std::string> services;  // The services that the template's text names, sorted.
  // The signal, such as `HUP`, that the program gets after the file has been rewritten. If empty,
  // the instance is restarted instead.
  std::string signal;

  friend bool operator==(const Template&, const Template&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.file, self.services, self.signal);
  }
};

// A Companion is a sidecar, or a step that runs before the main program starts. It shares the
// sandbox and the network of its instance.
struct Companion {
  std::string name;
  std::string image;
  std::string command;
  std::string resources;
  std::string user;
  // Environment variables that the companion gets in addition to the instance's variables.
  std::vector<NamedText> environment;
  // For a sidecar: true if it starts before the steps instead of after them.
  bool before_steps = false;
  bool restarts = false;  // For a sidecar: true if the agent restarts it when it fails.

  friend bool operator==(const Companion&, const Companion&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.name, self.image, self.command, self.resources, self.user, self.environment);
    visit_for_availability(v, self.before_steps, self.restarts);
  }
};

}  // namespace meseta::services
