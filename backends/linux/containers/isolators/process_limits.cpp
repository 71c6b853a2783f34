#include "backends/linux/containers/isolators/process_limits.hpp"

#include <sys/resource.h>

#include <algorithm>
#include <iterator>

namespace meseta {

namespace {

struct NamedLimit {
  const char* name;
  int resource;
};
constexpr NamedLimit kLimits[]{
    {"AS", RLIMIT_AS},           {"CORE", RLIMIT_CORE},         {"CPU", RLIMIT_CPU},
    {"DATA", RLIMIT_DATA},       {"FSIZE", RLIMIT_FSIZE},       {"LOCKS", RLIMIT_LOCKS},
    {"MEMLOCK", RLIMIT_MEMLOCK}, {"MSGQUEUE", RLIMIT_MSGQUEUE}, {"NICE", RLIMIT_NICE},
    {"NOFILE", RLIMIT_NOFILE},   {"NPROC", RLIMIT_NPROC},       {"RSS", RLIMIT_RSS},
    {"RTPRIO", RLIMIT_RTPRIO},   {"RTTIME", RLIMIT_RTTIME},     {"SIGPENDING", RLIMIT_SIGPENDING},
    {"STACK", RLIMIT_STACK}};

}  // namespace

Result<void> ProcessLimits::prepare(const ContainerConfig& container, ContainerPlan& plan) const {
  for (const api::Container::Limit& limit : container.wants.limits) {
    const auto* const known = std::find_if(std::begin(kLimits), std::end(kLimits),
                                           [&](auto& each) { return limit.name == each.name; });
    if (known == std::end(kLimits)) return refuse("unknown limit RLMT_" + limit.name);
    if (limit.soft.has_value() != limit.hard.has_value()) {
      return refuse("RLMT_" + limit.name + ": expected both soft and hard, or neither");
    }
    const std::uint64_t soft = limit.soft.value_or(RLIM_INFINITY);
    const std::uint64_t hard = limit.hard.value_or(RLIM_INFINITY);
    if (soft > hard) return refuse("RLMT_" + limit.name + ": soft must not be larger than hard");
    plan.limits.push_back({known->resource, soft, hard});
  }
  return {};
}

}  // namespace meseta
