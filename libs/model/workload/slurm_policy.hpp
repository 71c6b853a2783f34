// SlurmPolicy holds, as plain data, the settings with which Slurm orders and limits jobs.
// docs/reference/scenarios.md describes the fields.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/time.hpp"

namespace meseta {

// The maximum resources that all running jobs of a group may use together. Memory is in MiB.
struct SlurmLimits {
  enum Kind : std::uint8_t { Jobs, Cpus, Mem, Gpus, Nodes };
  static constexpr std::array kNames{"jobs", "cpus", "mem", "gpus", "nodes"};

  std::array<std::optional<std::int64_t>, kNames.size()> most = {};

  friend bool operator==(const SlurmLimits&, const SlurmLimits&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    for (std::size_t i = 0; i < kNames.size(); ++i) v(kNames[i], self.most[i]);
  }
};

// A node in Slurm's account tree: an account, or a user within an account.
struct SlurmAssociation {
  std::string name;
  // The name of the parent account, which must be listed earlier. Empty for a top-level entry.
  std::string parent;
  bool user = false;
  std::uint32_t shares = 1;
  bool shares_of_parent = false;
  std::int64_t usage = 0;  // The usage at the start of the run, in billing units times seconds.
  SlurmLimits limits;
  std::optional<std::int64_t> jobs_max;

  friend bool operator==(const SlurmAssociation&, const SlurmAssociation&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("name", self.name);
    v("parent", self.parent);
    v("user", self.user);
    v("shares", self.shares);
    v("shares_of_parent", self.shares_of_parent);
    v("usage", self.usage);
    v("limits", self.limits);
    v("jobs_max", self.jobs_max);
  }
};

struct SlurmQos {
  std::string name;
  std::uint32_t priority = 0;
  std::int64_t usage_factor_milli = 1000;
  bool over_partition = false;
  SlurmLimits limits;
  SlurmLimits per_user;
  SlurmLimits per_account;

  friend bool operator==(const SlurmQos&, const SlurmQos&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("name", self.name);
    v("priority", self.priority);
    v("usage_factor_milli", self.usage_factor_milli);
    v("over_partition", self.over_partition);
    v("limits", self.limits);
    v("per_user", self.per_user);
    v("per_account", self.per_account);
  }
};

struct SlurmPolicy {
  struct Partition {
    std::string name;
    std::uint32_t tier = 1;
    std::uint32_t priority = 1;
    std::string qos;

    friend bool operator==(const Partition&, const Partition&) = default;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      v("name", self.name);
      v("tier", self.tier);
      v("priority", self.priority);
      v("qos", self.qos);
    }
  };
  struct Reservation {
    std::string name;
    // The start of the reservation. `from` and `to` are measured from the start of the run.
    Duration from;
    Duration to;
    // The names of the reserved nodes. If empty, all nodes are reserved.
    std::vector<std::string> nodes;

    friend bool operator==(const Reservation&, const Reservation&) = default;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      v("name", self.name);
      v("from", self.from);
      v("to", self.to);
      v("nodes", self.nodes);
    }
  };

  std::uint32_t weight_age = 0;
  std::uint32_t weight_fair_share = 0;
  std::uint32_t weight_job_size = 0;
  std::uint32_t weight_partition = 0;
  std::uint32_t weight_qos = 0;
  bool favor_small = false;
  Duration max_age = days(7);
  Duration decay_half_life = days(7);
  Duration calc_period = minutes(5);
  Duration first_calc;

  Duration sched_interval = minutes(1);
  Duration batch_sched_delay = seconds(3);
  std::uint32_t default_queue_depth = 100;
  Duration bf_interval = seconds(30);
  Duration bf_resolution = minutes(1);
  Duration bf_window = days(1);
  std::uint32_t bf_max_job_test = 500;
  std::uint32_t bf_max_job_user = 0;
  std::uint32_t bf_max_job_part = 0;

  std::vector<SlurmAssociation> associations;
  std::vector<SlurmQos> qos;
  std::vector<Partition> partitions;
  std::vector<Reservation> reservations;

  friend bool operator==(const SlurmPolicy&, const SlurmPolicy&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("weight_age", self.weight_age);
    v("weight_fair_share", self.weight_fair_share);
    v("weight_job_size", self.weight_job_size);
    v("weight_partition", self.weight_partition);
    v("weight_qos", self.weight_qos);
    v("favor_small", self.favor_small);
    v("max_age", self.max_age);
    v("decay_half_life", self.decay_half_life);
    v("calc_period", self.calc_period);
    v("first_calc", self.first_calc);
    v("sched_interval", self.sched_interval);
    v("batch_sched_delay", self.batch_sched_delay);
    v("default_queue_depth", self.default_queue_depth);
    v("bf_interval", self.bf_interval);
    v("bf_resolution", self.bf_resolution);
    v("bf_window", self.bf_window);
    v("bf_max_job_test", self.bf_max_job_test);
    v("bf_max_job_user", self.bf_max_job_user);
    v("bf_max_job_part", self.bf_max_job_part);
    v("associations", self.associations);
    v("qos", self.qos);
    v("partitions", self.partitions);
    v("reservations", self.reservations);
  }
};

}  // namespace meseta
