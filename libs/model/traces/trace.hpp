// trace.hpp has what all trace formats are converted to: recorded nodes and jobs.
//
// Times count from the start of the trace. CPUs and GPU cards are in thousandths, memory is in MiB.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/text.hpp"
#include "engine/base/time.hpp"
#include "engine/event/fields.hpp"
#include "engine/resources/priority.hpp"

namespace meseta {

struct TraceNode {
  std::string name;
  std::int64_t cpus_milli = 0;
  std::int64_t mem_mib = 0;
  std::uint32_t cards = 0;
  std::string model;  // Model of its GPU cards. Empty without cards.

  friend bool operator==(const TraceNode&, const TraceNode&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("name", self.name);
    v("cpus_milli", self.cpus_milli);
    v("mem_mib", self.mem_mib);
    v("cards", self.cards);
    v("model", self.model);
  }
};

enum class TraceOutcome : std::uint8_t { Finished, Failed };

// What the accounting of a batch system knows of a job. Empty and 0 mean unknown.
struct JobAccounting {
  Text account;
  Text user;
  Text qos;
  Text partition;
  Text reservation;
  std::uint32_t nodes = 0;
  std::optional<std::uint32_t> billing;  // What each second adds to usage. Without: its CPUs.

  friend bool operator==(const JobAccounting&, const JobAccounting&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("account", self.account);
    v("user", self.user);
    v("qos", self.qos);
    v("partition", self.partition);
    v("reservation", self.reservation);
    v("nodes", self.nodes);
    v("billing", self.billing);
  }
};

struct TraceJob {
  std::string name;
  Duration submit;
  std::uint32_t tasks = 1;  // Each needs the resources below.
  std::int64_t cpus_milli = 0;
  std::int64_t mem_mib = 0;
  std::uint32_t cards = 0;
  std::uint32_t card_milli = 0;     // Thousandths of each card. 0 without cards.
  std::vector<std::string> models;  // Models that a task can use, sorted. Empty: any.

  std::optional<Duration> duration;  // Running time. Without: it never ends.
  TraceOutcome outcome = TraceOutcome::Finished;
  std::optional<Duration> deadline;  // Tasks that still wait at this time are withdrawn.

  std::optional<Duration> estimate;  // The running time that its user asked for.
  std::string agent;                 // Where it runs when the trace begins. Empty: it waits.
  std::int64_t disk_mib = 0;
  std::optional<Priority> priority = {};  // Without: that of the framework.

  std::string rules = {};      // A name in Scenario::rules. Empty: that of the framework.
  std::string resources = {};  // Scalars that are added to those above, as in `fpga:1;mem:0.5`.
  std::optional<Duration> recorded_wait = {};  // From `submit` to its start in the real cluster.
  // It is submitted `think` after these jobs of its trace have ended, and not before `submit`.
  std::vector<std::uint32_t> after = {};
  Duration think = {};
  JobAccounting accounting = {};

  friend bool operator==(const TraceJob&, const TraceJob&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("name", self.name);
    v("submit", self.submit);
    v("tasks", self.tasks);
    v("cpus_milli", self.cpus_milli);
    v("mem_mib", self.mem_mib);
    v("cards", self.cards);
    v("card_milli", self.card_milli);
    v("models", self.models);
    v("duration", self.duration);
    v("outcome", self.outcome);
    v("deadline", self.deadline);
    visit_since(10, v, "estimate", self.estimate);
    visit_since(10, v, "agent", self.agent);
    visit_since(10, v, "disk_mib", self.disk_mib);
    visit_since(11, v, "priority", self.priority);
    visit_since(13, v, "rules", self.rules);
    visit_since(13, v, "resources", self.resources);
    visit_since(13, v, "recorded_wait", self.recorded_wait);
    visit_since(13, v, "after", self.after);
    visit_since(13, v, "think", self.think);
    visit_since(19, v, "accounting", self.accounting);
  }
};

}  // namespace meseta
