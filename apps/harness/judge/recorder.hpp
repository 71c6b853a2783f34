// Recorder adds calls, events and faults to the Observations. Each Recorder is created for a single
// moment, and gives that time to everything that it records.
#pragma once

#include <string>
#include <string_view>

#include "engine/event/calls.hpp"
#include "harness/judge/observations.hpp"
#include "harness/observer/framework_observer.hpp"

namespace meseta::harness {

class Recorder {
 public:
  using Connection = FrameworkObserver::Connection;

  Recorder(Observations& observations, Time now) : observations_(observations), now_(now) {}

  void note_call(const Connection& from, const Body& call, bool lost);
  void note_refused_call(const Connection& from, const Body& call);
  void note_refusal(unsigned status, std::string_view why);
  void note_event(const Connection& to, const Body& event, bool lost);
  void note_end(const Connection& connection);
  void note_real_state(const FrameworkObserver::Task& which, TaskState state);
  void note_fault(std::string_view what, std::string_view hostname);
  void note_injection();
  void note_timeline(std::string text);

 private:
  FrameworkRecord* find(FrameworkId id);
  TaskRecord& record_of(FrameworkRecord& framework, const Text& id);
  void forget_settled();
  void note_view(TaskRecord& task, TaskRecord::View before);
  void note_launches(FrameworkRecord& framework, const Connection& from, const Accept& call,
                     bool lost);
  void note_declines(FrameworkRecord& framework, const std::vector<OfferId>& offers);
  void note_kill(FrameworkRecord& framework, const Text& id, bool lost);
  void note_teardown(FrameworkRecord& framework);
  void note_reconcile(FrameworkRecord& framework, const Reconcile& call);
  void note_receipt(FrameworkRecord& framework, Receipt& receipt, Uuid uuid, AgentId agent);
  void note_subscription(const Connection& to, FrameworkId id, bool lost);
  void note_error(const Connection& to, std::string_view message);
  void note_update(FrameworkRecord& framework, const StatusUpdate& status, bool lost);
  void note_repetition(std::string_view calls, Digest of);

  Observations& observations_;
  Time now_;
};

}  // namespace meseta::harness
