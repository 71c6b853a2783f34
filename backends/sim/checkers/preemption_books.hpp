// PreemptionBooks is what LeaderBooks lack to judge a preemption: demands, kills and priorities.
//
// Of a PreemptionCause they believe only which demand it names. Holds cannot be seen from outside.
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

// Whether the role is `above` or below it.
[[nodiscard]] bool counts_for(const Text& role, const Text& above);
[[nodiscard]] Quantities guarantee_in(const QuotaConfig& quota);

class PreemptionBooks final : public Checker {
 public:
  struct Wanted {
    Ref<DemandShape> shape;
    std::uint32_t count = 0;  // With the copies in offers.
    bool listed = true;       // It is part of the latest demand.
    bool redefined = false;   // The name has stood for another shape in this session.
  };
  struct Copies {
    ShapeKey key;
    AgentId agent;
    std::uint32_t count = 0;  // 0 in an ordinary offer.
  };
  struct Leaving {
    Time since;                   // The true time.
    std::optional<ShapeKey> key;  // Absent unless it is a victim.
  };
  struct TaskFor {
    TaskId task;
    ShapeKey key;
  };
  // What the latest event has changed.
  struct News {
    bool elected = false;
    bool quotas = false;
    AgentId registered;
    std::vector<TaskFor> victims;  // Without repeated kills.
    std::vector<TaskFor> launched;
    std::vector<Copies> offered;
    std::set<ShapeKey> lowered;  // The framework wants fewer copies than before.
  };

  // `books` must be shown each event first.
  PreemptionBooks(const LeaderBooks& books, PolicySpec policy)
      : books_(books), policy_(std::move(policy)) {}

  [[nodiscard]] const LeaderBooks& leader() const { return books_; }
  [[nodiscard]] const PolicySpec& policy() const { return policy_; }
  [[nodiscard]] const News& news() const { return news_; }
  [[nodiscard]] const std::map<ShapeKey, Wanted>& shapes() const { return shapes_; }
  [[nodiscard]] const std::map<OfferId, Copies>& offers() const { return offers_; }
  [[nodiscard]] const std::map<TaskId, Leaving>& leaving() const { return leaving_; }
  [[nodiscard]] const std::map<Text, QuotaConfig>& quotas() const { return quotas_; }

  // False if its calls can wait in a queue, so that the master may act on earlier ones.
  [[nodiscard]] bool certain(FrameworkId framework) const { return !queued_.contains(framework); }
  // Whether it is connected for certain, and has not suppressed the role.
  [[nodiscard]] bool listens(FrameworkId framework, const Text& role) const;
  [[nodiscard]] std::uint32_t waiting(const ShapeKey& key) const;  // Copies that are in no offer.
  [[nodiscard]] bool offerable(AgentId agent) const;

  [[nodiscard]] const LeaderBooks::Task* live(const TaskId& task) const;  // Null if it has ended.
  [[nodiscard]] Text role_of(const TaskId& task) const;
  [[nodiscard]] Priority priority(FrameworkId framework, const Text& role,
                                  std::optional<Priority> own) const;
  [[nodiscard]] std::vector<const QuotaConfig*> over(const Text& role) const;  // The nearest first.

  // Of a role and those below it.
  struct Use {
    Quantities staying;  // With `reserved`.
    Quantities leaving;
    Quantities offered;
    Quantities reserved;

    [[nodiscard]] Quantities all() const { return staying + leaving + offered; }
  };
  [[nodiscard]] Use use(const Text& role) const;
  // The nearest role that lends, and whose guarantee has room for a copy beside its staying tasks
  // or, if `surely`, beside all that it has. Null if there is none.
  [[nodiscard]] const QuotaConfig* lender(const ShapeKey& key, bool surely) const;
  [[nodiscard]] bool borrows(const TaskId& task, const QuotaConfig& lender) const;
  [[nodiscard]] bool within_limits(const ShapeKey& key, bool surely) const;

  // Checkers that read news() must watch the same.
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
  void hear(const Event& event);
  void offer(FrameworkId framework, const Offer& offer);
  void launch(const TaskId& task, const Event& event);
  void say(const Want& want, const Event& event, Time now);
  void prune();

  const LeaderBooks& books_;
  PolicySpec policy_;
  Epoch epoch_;
  News news_;
  std::map<Text, QuotaConfig> quotas_;
  std::map<FrameworkId, Client> clients_;
  std::set<FrameworkId> queued_;
  std::map<ShapeKey, Wanted> shapes_;
  std::map<OfferId, Copies> offers_;
  std::map<TaskId, Leaving> leaving_;
  std::map<SessionId, std::vector<Text>> suppressed_at_first_;
  std::map<SessionId, RegisterAgent> greetings_;
  std::map<AgentId, Text> hostnames_;
  std::set<AgentId> deactivated_;
  std::optional<std::vector<Text>> whitelist_;
};

// A checker that is shown the leader's events after the books.
class PreemptionRule : public Checker {
 public:
  explicit PreemptionRule(const PreemptionBooks& books) : books_(books) {}

  [[nodiscard]] EventFilter watched() const final { return books_.watched(); }
  void handled(const Handled& what, std::span<const Want>, Time now) final {
    if (what.target == books_.leader().leader()) judge(what, now);
  }

 protected:
  virtual void judge(const Handled& what, Time now) = 0;
  [[nodiscard]] const PreemptionBooks& books() const { return books_; }
  void broken(Time now, const std::string& what) const {
    violated(now, books_.leader().leader(), what);
  }

 private:
  const PreemptionBooks& books_;
};

}  // namespace meseta
