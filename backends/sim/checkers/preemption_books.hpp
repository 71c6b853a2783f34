// PreemptionBooks tracks the facts that are needed to judge a preemption and that LeaderBooks
// lacks: demands, kills and priorities.
//
// The only information that the books trust in a PreemptionCause is which demand it names. The
// books do not know which resources the master holds for a demand, because that cannot be seen from
// outside.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "backends/sim/checkers/leader_books.hpp"
#include "model/scenario/policy.hpp"

namespace meseta {

struct ShapeKey {
  FrameworkId framework;
  Text role;
  Text shape;

  [[nodiscard]] std::string str() const;
  friend std::strong_ordering operator<=>(const ShapeKey&, const ShapeKey&) = default;
};

// Returns true if `role` is the role `above` or one of its descendants.
[[nodiscard]] bool is_within_role(const Text& role, const Text& above);
[[nodiscard]] Quantities guarantee_in(const QuotaConfig& quota);

class PreemptionBooks final : public Checker {
 public:
  struct Wanted {
    Ref<DemandShape> shape;
    // The number of copies that the framework wants, including those in outstanding offers.
    std::uint32_t count = 0;
    bool listed = true;  // True if the shape is part of the framework's latest demand.
    // True if the framework has used this name for a different shape earlier in the same session.
    bool redefined = false;
  };
  struct Copies {
    ShapeKey key;
    AgentId agent;
    // The number of copies of the shape in the offer, or 0 for an ordinary offer.
    std::uint32_t count = 0;
  };
  struct Leaving {
    Time since;  // The global time at which the kill of the task was first seen.
    // The demand for which the task is preempted. Empty if the task is killed for another reason.
    std::optional<ShapeKey> key;
  };
  struct TaskFor {
    TaskId task;
    ShapeKey key;
  };
  // What the latest event has changed.
  struct Changes {
    bool elected = false;
    bool quotas = false;
    AgentId registered;
    // The tasks that were preempted. A repeated kill of the same task is not listed again.
    std::vector<TaskFor> victims;
    std::vector<TaskFor> launched;
    std::vector<Copies> offered;
    // The shapes of which the framework wants fewer copies than before, or that it has redefined.
    std::set<ShapeKey> lowered;
  };

  // `books` must see each event before this object does.
  PreemptionBooks(const LeaderBooks& books, PolicySpec policy)
      : ledger_(books), policy_(std::move(policy)) {}

  [[nodiscard]] const LeaderBooks& leader() const { return ledger_; }
  [[nodiscard]] const PolicySpec& policy() const { return policy_; }
  [[nodiscard]] const Changes& changes() const { return changes_; }
  [[nodiscard]] const std::map<ShapeKey, Wanted>& shapes() const { return shapes_; }
  [[nodiscard]] const std::map<OfferId, Copies>& offers() const { return offers_; }
  [[nodiscard]] const std::map<TaskId, Leaving>& leaving() const { return leaving_; }
  [[nodiscard]] const std::map<Text, QuotaConfig>& quotas() const { return quotas_; }

  // Returns true if the master handles the framework's calls immediately. Returns false if the
  // calls can wait in a rate-limit queue, so that the master may still be acting on older calls.
  [[nodiscard]] bool is_unthrottled(FrameworkId framework) const {
    return !queued_.contains(framework);
  }
  // Returns true if the framework is connected, is is_unthrottled(), and has not suppressed offers
  // for the role.
  [[nodiscard]] bool wants_offers(FrameworkId framework, const Text& role) const;
  // Returns the number of wanted copies of the shape that are not in any outstanding offer.
  [[nodiscard]] std::uint32_t waiting(const ShapeKey& key) const;
  [[nodiscard]] bool offerable(AgentId agent) const;

  // Returns the leader's record of the task, or null if the task has ended or is unknown.
  [[nodiscard]] const LeaderBooks::Task* live_task(const TaskId& task) const;
  [[nodiscard]] Text role_of(const TaskId& task) const;
  [[nodiscard]] Priority priority(FrameworkId framework, const Text& role,
                                  std::optional<Priority> own) const;
  // Returns the quotas of the role and of its ancestors, with the nearest role first.
  [[nodiscard]] std::vector<const QuotaConfig*> quotas_over(const Text& role) const;

  // The resources that a role and its descendants use.
  struct Use {
    Quantities staying;  // The resources of the tasks that are not being killed, plus `reserved`.
    Quantities leaving;
    Quantities offered;
    Quantities reserved;

    [[nodiscard]] Quantities all() const { return staying + leaving + offered; }
  };
  [[nodiscard]] Use use(const Text& role) const;
  // Returns the quota of the nearest role, at or above the shape's role, that lends its guarantee
  // and has enough unused guarantee for one copy of the shape. Returns null if there is none. If
  // `surely` is false, only Use::staying counts as used. If it is true, tasks that are being killed
  // and offers count too.
  [[nodiscard]] const QuotaConfig* lender(const ShapeKey& key, bool surely) const;
  [[nodiscard]] bool borrows(const TaskId& task, const QuotaConfig& lender) const;
  [[nodiscard]] bool within_limits(const ShapeKey& key, bool surely) const;

  // A checker that reads changes() must watch the same events as this object, so that it misses no
  // change.
  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;

 private:
  struct Client {
    SessionId session;
    std::set<Text> suppressed;
  };

  void begin(const Elected& elected);
  void apply(const Record& record);
  void read_quotas();
  void request(FrameworkId framework, const RoleDemand& demand);
  void on_input(const Event& event);
  void offer(FrameworkId framework, const Offer& offer);
  void launch(const TaskId& task, const Event& event);
  void on_output(const Want& want, const Event& event, Time now);
  void prune();

  const LeaderBooks& ledger_;
  PolicySpec policy_;
  Epoch epoch_;
  Changes changes_;
  std::map<Text, QuotaConfig> quotas_;
  std::map<FrameworkId, Client> clients_;
  std::set<FrameworkId> queued_;
  std::map<ShapeKey, Wanted> shapes_;
  std::map<OfferId, Copies> offers_;
  std::map<TaskId, Leaving> leaving_;
  std::map<SessionId, std::vector<Text>> suppressed_at_first_;
  std::map<SessionId, RegisterAgent> registrations_;
  std::map<AgentId, Text> hostnames_;
  std::set<AgentId> deactivated_;
  std::optional<std::vector<Text>> whitelist_;
};

// The base class for checkers of preemption rules. check_event() is called for each event of the
// leader, after PreemptionBooks has seen that event.
class PreemptionRule : public Checker {
 public:
  explicit PreemptionRule(const PreemptionBooks& books) : ledger_(books) {}

  [[nodiscard]] EventFilter watched() const final { return ledger_.watched(); }
  void handled(const Handled& what, std::span<const Want>, Time now) final {
    if (what.target == ledger_.leader().leader()) check_event(what, now);
  }

 protected:
  virtual void check_event(const Handled& what, Time now) = 0;
  [[nodiscard]] const PreemptionBooks& ledger() const { return ledger_; }
  void report_violation(Time now, const std::string& what) const {
    violated(now, ledger_.leader().leader(), what);
  }

 private:
  const PreemptionBooks& ledger_;
};

}  // namespace meseta
