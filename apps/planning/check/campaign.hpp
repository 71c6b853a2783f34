// Campaign: the trials of many seeds, each in two processes.
//
// The second trial of a seed runs in another worker than the first, and must give the same digest.
// Each seed that failed, and one of a hundred others, runs once more in a process of its own: a
// difference there means that the result depends on earlier runs. If the digests of a seed differ,
// two more trials are recorded, to find the first event that differs.
//
// A worker gets seeds in batches, since a message takes longer than a small trial. The second
// worker gets them in the opposite order. If a process crashes, its seeds run again one by one.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "planning/check/worker.hpp"

namespace meseta::planning {

class Campaign {
 public:
  struct Options {
    TrialRequest request;  // The same for each seed, which replaces the one in the scenario.
    std::uint64_t first_seed = 1;
    std::uint64_t last_seed = 100;
    std::optional<Duration> lasts;                  // Real time after which no new seed is started.
    std::uint32_t jobs = 1;                         // Trials at the same time.
    bool fail_fast = false;                         // After a failure no new seed is started.
    std::function<void(const Campaign&)> progress;  // Called several times a second.
  };

  // Of one service.
  struct Shortfalls {
    Duration total;  // Of all seeds.
    Duration longest;
    std::uint64_t seed = 0;  // The first that has it.
  };

  explicit Campaign(Options options) : options_(std::move(options)) {}

  // Refused if no process can be started.
  [[nodiscard]] Result<void> run();

  // The number of seeds whose trials have all ended.
  [[nodiscard]] std::uint64_t seeds() const { return seeds_; }
  [[nodiscard]] std::uint64_t events() const { return events_; }
  [[nodiscard]] Duration simulated() const { return simulated_; }
  // By seed. Digests that differ are a failure, too.
  [[nodiscard]] const std::map<std::uint64_t, Trial>& failed() const { return failed_; }
  // The crashes of processes that ran several seeds, none of which crashes alone. The key is the
  // last seed, and Trial::seed the first.
  [[nodiscard]] const std::map<std::uint64_t, Trial>& crashes() const { return crashes_; }
  [[nodiscard]] const std::set<FaultSpec::Kind>& kinds() const { return kinds_; }
  [[nodiscard]] const std::set<std::string>& probes() const { return probes_; }
  [[nodiscard]] const std::map<std::string, Shortfalls>& shortfalls() const { return shortfalls_; }
  // Returns the number of seeds that have this goal in Trial::excused_goals.
  [[nodiscard]] std::uint64_t seeds_excused_from(const std::string& goal) const;
  // Returns the frameworks that are in Trial::idle_policies of every seed.
  [[nodiscard]] const std::vector<std::string>& idle_policies() const { return idle_policies_; }

 private:
  enum class Round : std::uint8_t { First, Second, Alone, Recorded, Compared };
  struct Task {
    Round round = Round::First;
    std::vector<Trial> trials;      // Results of the first round. After the second round: one.
    bool apart = false;             // Runs in a process of its own.
    std::size_t not_by = SIZE_MAX;  // The worker of the previous round.
    std::string history;            // Result of the round Recorded.
  };
  struct Seat {
    std::unique_ptr<Worker> worker;
    Task task;
    Stopwatch since;
  };

  [[nodiscard]] Result<void> begin_some();
  [[nodiscard]] Result<void> begin(std::size_t seat, Task task);
  [[nodiscard]] std::optional<Task> open_round(std::size_t seat);
  [[nodiscard]] std::optional<Task> next_seeds(std::size_t seat);
  [[nodiscard]] bool more_seeds() const;
  void wait();
  void finish(std::size_t seat, std::vector<Trial> trials);
  void run_one_by_one(Task task, Trial crash);
  void judge(Trial first, const Trial& other, Round round);
  void differ(Trial first, const Trial& other, Round round);
  void compare(Task task, const Trial& other);
  void conclude(Trial trial);
  void explain_crash(std::uint64_t seed);

  Options options_;
  Stopwatch since_;
  std::vector<Seat> seats_;   // In the first seat each trial has a process of its own.
  std::deque<Task> waiting_;  // Tasks of the second and later rounds.
  std::uint64_t next_seed_ = 0;
  std::uint64_t batch_ = 1;  // Number of seeds.
  std::uint32_t busy_ = 0;

  std::uint64_t seeds_ = 0;
  std::uint64_t events_ = 0;
  Duration simulated_;
  std::map<std::uint64_t, Trial> failed_;
  std::map<std::uint64_t, Trial> crashes_;
  std::set<FaultSpec::Kind> kinds_;
  std::set<std::string> probes_;
  std::map<std::string, Shortfalls> shortfalls_;
  std::map<std::string, std::uint64_t> excused_seeds_;  // By goal.
  std::vector<std::string> idle_policies_;
};

}  // namespace meseta::planning
