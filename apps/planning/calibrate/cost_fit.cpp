#include "planning/calibrate/cost_fit.hpp"

#include <algorithm>
#include <cmath>
#include <utility>
#include <vector>

namespace meseta::planning {

namespace {

// A cost counts as growing with the cluster only if it rises by at least this factor from the
// smallest size to the largest.
constexpr double kGrowthMin = 1.5;

// A cost as a linear function of the number of agents. Both fields are in nanoseconds.
struct CostLine {
  double base = 0;
  double per_1000_agents = 0;
};

double usual_cost(std::vector<double> samples) {
  std::sort(samples.begin(), samples.end());
  return samples[(samples.size() - 1) / 4];
}

double mean_cost(const StepSamples& samples) {
  double sum = 0;
  for (const auto& [agents, times] : samples) sum += usual_cost(times);
  return sum / static_cast<double>(samples.size());
}

CostLine line_of(const StepSamples& samples) {
  const double mean = mean_cost(samples);
  const double first = usual_cost(samples.begin()->second);
  const double last = usual_cost(samples.rbegin()->second);
  if (samples.size() == 1 || last < kGrowthMin * first) return {.base = mean};
  double middle = 0;
  for (const auto& [agents, times] : samples) middle += agents / 1000.0;
  middle /= static_cast<double>(samples.size());
  double products = 0;
  double squares = 0;
  for (const auto& [agents, times] : samples) {
    const double distance = agents / 1000.0 - middle;
    products += distance * (usual_cost(times) - mean);
    squares += distance * distance;
  }
  const double slope = products / squares;
  return {.base = mean - slope * middle, .per_1000_agents = slope};
}

Duration rounded_cost(double ns) { return nanoseconds(std::llround(std::max(ns, 0.0) / 10) * 10); }

class CostFit {
 public:
  explicit CostFit(const CostSamples& samples) : samples_(samples) {}

  CostProfile run() {
    using Step = CostStep;
    const double forward = mean(Step::ReconcileAll);
    const double offer = mean(Step::OfferOfAll);
    add_with_items("accept", Step::AcceptOne, Step::AcceptMany);
    add("ack", line(Step::Ack));
    add_with_items("decline", Step::DeclineOne, Step::DeclineMany);
    add("kill", line(Step::Kill));
    add("offers", {.base = mean(Step::RequestServed) - mean(Step::RequestUnserved) - offer}, offer);
    add_with_items("reconcile", Step::ReconcileOne, Step::ReconcileMany, forward);
    add("register_agent", line(Step::RegisterEmpty),
        (mean(Step::RegisterMany) - mean(Step::RegisterEmpty)) / kManyItems);
    add_with_items("request", Step::RequestOne, Step::RequestMany);
    add("revive",
        {.base = mean(Step::Revive), .per_1000_agents = line(Step::ReviveAlone).per_1000_agents});
    add("subscribe", line(Step::Subscribe));
    add("suppress", line(Step::Suppress));
    add("teardown", line(Step::Teardown));
    const CostLine update = line(Step::Update);
    add("update", {.base = update.base - forward, .per_1000_agents = update.per_1000_agents});
    add("update_forward", {.base = forward});
    return std::move(profile_);
  }

 private:
  [[nodiscard]] double mean(CostStep step) const { return mean_cost(samples_.at(step)); }
  [[nodiscard]] CostLine line(CostStep step) const { return line_of(samples_.at(step)); }

  void add(const char* type, CostLine cost, double per_item = 0) {
    profile_.push_back({.type = type,
                        .base = rounded_cost(cost.base),
                        .per_item = rounded_cost(per_item),
                        .per_1000_agents = rounded_cost(cost.per_1000_agents)});
  }

  // Adds the costs of a message type that carries a list of items, from the steps with `one` item
  // and with `many` items. `answer` is the cost of the message that the master sends back for each
  // item. It is subtracted from the cost per item.
  void add_with_items(const char* type, CostStep one, CostStep many, double answer = 0) {
    const double item = std::max(answer, (mean(many) - mean(one)) / (kManyItems - 1));
    const CostLine cost = line(one);
    add(type, {.base = cost.base - item, .per_1000_agents = cost.per_1000_agents}, item - answer);
  }

  const CostSamples& samples_;
  CostProfile profile_;
};

}  // namespace

CostProfile fit_costs(const CostSamples& samples) { return CostFit(samples).run(); }

}  // namespace meseta::planning
