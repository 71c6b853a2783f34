// This file defines the recorded nodes and jobs that all trace formats are converted to.
//
// Times count from the start of the trace. CPUs and shares of GPU cards are in thousandths, and
// memory is in MiB.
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
  std::string model;  // The model of the node's GPU cards. Empty if it has no cards.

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

// The accounting data that a batch system such as Slurm has for a job. An empty text or 0 means
// that the value is unknown.
struct JobAccounting {
  Text account;
  Text user;
  Text qos;
  Text partition;
  Text reservation;
  std::uint32_t nodes = 0;
  // The amount that each second of running adds to the usage that is charged for the job. If it is
  // not set, the job's number of CPUs is used.
  std::optional<std::uint32_t> billing;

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
  std::uint32_t tasks = 1;  // The number of tasks in the job. The resources below are per task.
  std::int64_t cpus_milli = 0;
  std::int64_t mem_mib = 0;
  std::uint32_t cards = 0;
  // The share of each GPU card that a task needs, in thousandths. 0 if it needs no cards.
  std::uint32_t card_milli = 0;
  // The GPU models that a task can use, sorted. Empty if it can use any model.
  std::vector<std::string> models;

  // The running time of the job. If it is not set, the job never ends.
  std::optional<Duration> duration;
  TraceOutcome outcome = TraceOutcome::Finished;
  // If it is set, tasks that are still waiting at this time are withdrawn.
  std::optional<Duration> deadline;

  std::optional<Duration> estimate;  // The running time that the job's user requested.
  // The agent on which the job is running when the trace begins. Empty if the job must wait to be
  // placed.
  std::string agent;
  std::int64_t disk_mib = 0;
  // The priority of the job. If it is not set, the framework's priority applies.
  std::optional<Priority> priority = {};

  // The name of the job's placement rules in Scenario::rules. If it is empty, the framework's rules
  // apply.
  std::string rules = {};
  // Further scalar resources of each task, such as `fpga:1;mem:0.5`. They are added to the amounts
  // above.
  std::string resources = {};
  // The time that the job waited in the real cluster, from `submit` to its start.
  std::optional<Duration> recorded_wait = {};
  // The indices of the jobs in the same trace that this job waits for. The job is submitted when
  // the time `think` has passed since they all ended, but not before `submit`.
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
