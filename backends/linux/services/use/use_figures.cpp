#include "backends/linux/services/use/use_figures.hpp"

#include <algorithm>

namespace meseta {

void add_use(const UseFigures& part, std::optional<UseFigures>& sum) {
  if (!sum) {
    sum = part;
    return;
  }
  for (const auto used :
       {&UseFigures::cpus, &UseFigures::memory, &UseFigures::restarts, &UseFigures::memory_kills}) {
    if (const auto& more = part.*used) (*sum).*used = ((*sum).*used).value_or(0) + *more;
  }
  for (const auto limit : {&UseFigures::cpus_limit, &UseFigures::memory_limit}) {
    const UseFigures::Number& more = part.*limit;
    UseFigures::Number& all = (*sum).*limit;
    all = all && more ? UseFigures::Number(*all + *more) : std::nullopt;
  }
  sum->throttled = std::max(sum->throttled, part.throttled);
  sum->cpus_request += part.cpus_request;
  sum->memory_request += part.memory_request;
}

}  // namespace meseta
