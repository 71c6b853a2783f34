#include "planning/search/covering.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>
#include <utility>

namespace meseta::planning {

namespace {

constexpr double kSimplexNoise = 1e-10;

// DualSimplex solves the linear relaxation with the dual simplex method. The variables are the
// number of agents above `range.least` for each column, followed by the surplus of each constraint.
// Each entry of `lines_` expresses one basic variable in terms of the non-basic variables, which
// are 0. The last number of the entry is the basic variable's current value.
class DualSimplex {
 public:
  DualSimplex(const Covering& covering, const MixRange& range)
      : width_(covering.prices.size()),
        prices_(covering.prices.begin(), covering.prices.end()),
        others_(width_),
        limits_(width_ + covering.rows.size(), std::numeric_limits<double>::infinity()),
        mirrored_(limits_.size()) {
    prices_.push_back(0);
    std::iota(others_.begin(), others_.end(), 0);
    for (std::size_t j = 0; j < width_; ++j) limits_[j] = range.most[j] - range.least[j];
    for (std::size_t i = 0; i < covering.rows.size(); ++i) {
      const Covering::Row& row = covering.rows[i];
      const double given = row.supplied_by(range.least);
      if (row.is_met_with(given)) continue;
      basic_.push_back(width_ + i);
      lines_.emplace_back(row.coefficients).push_back(given - row.needs);
      for (double& entry : lines_.back()) entry /= row.needs;
    }
  }

  // Performs one pivot. Returns false if the solution is optimal or no pivot is possible.
  bool step(Effort& effort) {
    std::size_t worst = lines_.size();
    double most = kSimplexNoise;
    for (std::size_t i = 0; i < lines_.size(); ++i) {
      const double beyond = std::max(-lines_[i].back(), lines_[i].back() - limits_[basic_[i]]);
      if (beyond <= most) continue;
      most = beyond;
      worst = i;
    }
    if (worst == lines_.size()) return false;
    std::vector<double>& line = lines_[worst];
    if (line.back() > 0) {
      for (double& entry : line) entry = -entry;
      line.back() += limits_[basic_[worst]];
      mirrored_[basic_[worst]].flip();
    }
    std::size_t best = width_;
    for (std::size_t j = 0; j < width_; ++j) {
      if (line[j] <= kSimplexNoise || limits_[others_[j]] == 0) continue;
      if (best == width_ || prices_[j] * line[best] < prices_[best] * line[j]) best = j;
    }
    if (best == width_) return false;
    effort.spend(1 + (lines_.size() + 4) * (width_ + 8) / 8);
    pivot(worst, best);
    return true;
  }

  [[nodiscard]] std::vector<double> agents() const {
    std::vector<double> values(limits_.size());
    for (std::size_t i = 0; i < lines_.size(); ++i) values[basic_[i]] = lines_[i].back();
    values.resize(width_);
    for (std::size_t j = 0; j < width_; ++j) {
      values[j] = std::clamp(mirrored_[j] ? limits_[j] - values[j] : values[j], 0.0, limits_[j]);
    }
    return values;
  }

  // Returns the dual value of each constraint. The constraints are scaled to need 1, so this is the
  // price of the constraint's whole requirement.
  [[nodiscard]] std::vector<double> duals() const {
    std::vector<double> values(limits_.size() - width_);
    for (std::size_t j = 0; j < width_; ++j) {
      if (others_[j] >= width_ && prices_[j] > 0) values[others_[j] - width_] = prices_[j];
    }
    return values;
  }

 private:
  void pivot(std::size_t leaves, std::size_t enters) {
    std::vector<double>& line = lines_[leaves];
    const double divisor = -std::exchange(line[enters], -1);
    for (double& entry : line) entry /= divisor;
    const auto substitute = [&](std::vector<double>& other) {
      if (&other == &line || other[enters] == 0) return;
      const double factor = std::exchange(other[enters], 0);
      for (std::size_t j = 0; j <= width_; ++j) other[j] += factor * line[j];
    };
    for (std::vector<double>& other : lines_) substitute(other);
    substitute(prices_);
    std::swap(basic_[leaves], others_[enters]);
  }

  std::size_t width_;
  std::vector<std::vector<double>> lines_;
  std::vector<double> prices_;
  std::vector<std::size_t> basic_;
  std::vector<std::size_t> others_;
  std::vector<double> limits_;  // The upper limit of each variable.
  // For each variable, whether it has been replaced by its distance from its upper limit.
  std::vector<bool> mirrored_;
};

// Returns a lower bound for the price, and stores the reduced cost of each column in `rest`. By
// weak duality, the bound is valid for any non-negative dual values, so numerical errors in the
// simplex method can only make it weaker.
Int128 bound_by_duals(const Covering& covering, const MixRange& range,
                      const std::vector<double>& duals, std::vector<double>& rest) {
  rest.assign(covering.prices.begin(), covering.prices.end());
  double above = 0;
  for (std::size_t i = 0; i < duals.size(); ++i) {
    if (duals[i] == 0) continue;
    const Covering::Row& row = covering.rows[i];
    above += duals[i] * (1 - 1e-9 - row.supplied_by(range.least) / row.needs);
    for (std::size_t j = 0; j < rest.size(); ++j)
      rest[j] -= duals[i] * row.coefficients[j] / row.needs;
  }
  std::int64_t unit = 0;
  for (std::size_t j = 0; j < rest.size(); ++j) {
    if (range.most[j] == range.least[j]) continue;
    above += std::min(rest[j], 0.0) * (range.most[j] - range.least[j]);
    unit = std::gcd(unit, covering.prices[j]);
  }
  const Int128 base = covering.price_of(range.least);
  if (unit == 0 || !(above > 0 && above < 1e30)) return base;
  return base + unit * static_cast<Int128>(std::ceil(above / static_cast<double>(unit)));
}

}  // namespace

double Covering::Row::supplied_by(const Mix& mix) const {
  return std::inner_product(coefficients.begin(), coefficients.end(), mix.begin(), 0.0);
}

Int128 Covering::price_of(const Mix& mix) const {
  Int128 sum = 0;
  for (std::size_t j = 0; j < mix.size(); ++j) sum += Int128{prices[j]} * mix[j];
  return sum;
}

const Covering::Row* Covering::unmet_by(const Mix& mix) const {
  for (const Row& row : rows) {
    if (!row.is_met_with(row.supplied_by(mix))) return &row;
  }
  return nullptr;
}

Covering::Relaxed Covering::relax(const MixRange& within, Effort& effort) const {
  effort.spend((rows.size() + 4) * (prices.size() + 8));
  DualSimplex simplex(*this, within);
  // Limit the number of steps, in case the simplex method cycles.
  std::size_t steps = 20 * (rows.size() + prices.size());
  while (steps > 0 && !effort.spent() && simplex.step(effort)) --steps;
  Relaxed relaxed{simplex.agents()};
  relaxed.bound = bound_by_duals(*this, within, simplex.duals(), relaxed.reduced_costs);
  for (std::size_t j = 0; j < prices.size(); ++j) relaxed.mix[j] += within.least[j];
  return relaxed;
}

}  // namespace meseta::planning
