#include "planning/trials/confidence.hpp"

#include <boost/math/distributions/binomial.hpp>
#include <boost/math/distributions/students_t.hpp>
#include <cmath>

#include "engine/base/check.hpp"

namespace meseta::planning {

namespace {

constexpr double kTail = 0.025;

}  // namespace

MeanOfSeeds mean_of_seeds(std::span<const double> values) {
  CHECK(!values.empty());
  const auto count = static_cast<double>(values.size());
  // Sum the differences from the first value, so that equal values give exactly that value as their
  // mean and no spread, without rounding errors.
  double sum = 0;
  for (const double value : values) sum += value - values.front();
  const double mean = values.front() + sum / count;
  if (values.size() == 1) return {.mean = mean};
  double squares = 0;
  for (const double value : values) squares += (value - mean) * (value - mean);
  const double half = quantile(boost::math::students_t(count - 1), 1 - kTail) *
                      std::sqrt(squares / (count - 1) / count);
  return {.mean = mean, .interval = Interval{mean - half, mean + half}};
}

Interval chance_of_success(std::uint64_t successes, std::uint64_t trials) {
  CHECK(trials > 0 && successes <= trials);
  using boost::math::binomial;
  const auto all = static_cast<double>(trials);
  const auto good = static_cast<double>(successes);
  return {binomial::find_lower_bound_on_p(all, good, kTail),
          binomial::find_upper_bound_on_p(all, good, kTail)};
}

}  // namespace meseta::planning
