#include "backends/linux/services/use/use_advice.hpp"

#include <algorithm>
#include <map>

#include "backends/linux/services/use/use_history.hpp"
#include "services/report/released_texts.hpp"
#include "text/readable.hpp"

namespace meseta {

namespace {

// Samples miss short peaks, so a measured peak of 90 % of the request calls for a higher request.
constexpr std::int64_t kRaiseAtPercent = 90;
// The recommended request is 150 % of the peak, so that the peak can grow by a third before it
// reaches kRaiseAtPercent of the new request.
constexpr std::int64_t kAdvisedPercent = 150;
// A lower request is recommended only if the current request is at least twice the recommended one.
// This margin keeps the advice from going back and forth.
constexpr std::int64_t kDownsizeFactor = 2;
// The share of throttled periods, in thousandths, from which more CPU is recommended. A program
// that is throttled in every fourth period responds noticeably later, even if its mean use is low.
constexpr std::uint64_t kThrottledHigh = 250;
// The share of throttled periods, in thousandths, up to which less CPU may be recommended. With
// more throttling, a lower limit would slow down the program's bursts.
constexpr std::uint64_t kThrottledLow = 10;

struct AdvisedResource {
  const char* key;
  std::int64_t step;  // A recommended value is rounded up to a multiple of this step.
  // The lowest recommended value, which is what a shell and its child processes need.
  std::int64_t least;
  // The smallest total saving that is worth an update. It equals the default request.
  std::int64_t saving_min;
};
constexpr AdvisedResource kAdvisedCpus{"cpus", 50, 50, 100};
constexpr AdvisedResource kAdvisedMemory{"mem", 16, 32, 128};

struct MemoryKills {
  std::uint64_t count = 0;
  Time first;
};

std::int64_t whole_megabytes(std::uint64_t bytes) {
  return static_cast<std::int64_t>((bytes + (1U << 20U) - 1) >> 20U);
}

std::int64_t with_margin(std::int64_t peak, const AdvisedResource& resource) {
  const std::int64_t steps = (peak * kAdvisedPercent / 100 + resource.step - 1) / resource.step;
  return std::max(steps * resource.step, resource.least);
}

// Returns the memory kills at or after `since`, keyed by the limit in MB at which the instance was
// killed, or by 0 if that limit is unknown.
std::map<std::int64_t, MemoryKills> memory_kills_since(const services::Journal& journal,
                                                       Time since) {
  std::map<std::int64_t, MemoryKills> kills;
  for (const services::InstanceEnd& end : journal.ends) {
    const auto limit = services::memory_kill_in(end.cause);
    if (end.at >= since && limit)
      ++kills.try_emplace(*limit, MemoryKills{0, end.at}).first->second.count;
  }
  return kills;
}

class UseAdviser {
 public:
  UseAdviser(const services::ServiceStatus& service, std::vector<UsePeaks> peaks, Time now)
      : service_(service), peaks_(std::move(peaks)), now_(now) {
    for (const services::VersionStatus& one : service.history) {
      if (one.version == service.version) deployed_ = one.at;
    }
    // Ignore peaks from before the current version was deployed, because that version may have
    // different requests.
    std::erase_if(peaks_, [&](const UsePeaks& one) { return one.latest < deployed_; });
  }

  std::vector<UseAdvice> all() {
    advise_on_kills();
    for (const UsePeaks& one : peaks_) {
      advise_on_cpus(one);
      advise_on_memory(one);
    }
    return std::move(advice_);
  }

 private:
  // Adds advice for the memory kills of the last day. A kill counts if a container still has the
  // limit at which it happened, or if it hit the current version.
  void advise_on_kills() {
    const Time day = now_ - UseHistory::kLength;
    const auto present = memory_kills_since(service_.journal, std::max(day, deployed_));
    const auto of_day = memory_kills_since(service_.journal, day);
    killed_ = !of_day.empty();
    for (const auto& [limit, kills] : of_day) {
      const auto hit = std::ranges::find(peaks_, limit, [](const UsePeaks& one) {
        return whole_megabytes(one.figures.memory_limit.value_or(0));
      });
      if (limit == 0 || (hit == peaks_.end() && !present.contains(limit))) continue;
      const UsePeaks of = hit == peaks_.end() ? UsePeaks() : *hit;
      add_for_kills(of, limit, kills);
    }
    for (const UsePeaks& of : peaks_) {
      const auto count = static_cast<std::uint32_t>(of.figures.memory_kills.value_or(0));
      killed_ = killed_ || count > 0;
      if (count > 0 && of.figures.memory_limit)
        add_for_kills(of, whole_megabytes(*of.figures.memory_limit), {count, now_});
    }
  }

  // Recommends more memory after `kills` at `limit` MB. `of` holds the peaks of the container with
  // that limit, and is empty if no such container was measured.
  void add_for_kills(const UsePeaks& of, std::int64_t limit, const MemoryKills& kills) {
    const bool is_request =
        !of.figures.memory_limit || whole_megabytes(of.figures.memory_request) >= limit;
    const std::int64_t advised = with_margin(limit, kAdvisedMemory);
    advice_.push_back({of.companion, is_request ? "mem" : "memory_limit", limit, advised,
                       is_request ? (limit - advised) * service_.wanted : 0,
                       std::max(of.measured_for, now_ - kills.first),
                       "killed for memory, " + counted(kills.count, "time")});
  }

  void advise_on_cpus(const UsePeaks& of) {
    if (!of.figures.cpus) return;
    const auto request = static_cast<std::int64_t>(of.figures.cpus_request);
    const auto peak = static_cast<std::int64_t>(*of.figures.cpus);
    const std::uint64_t throttled = of.figures.throttled.value_or(0);
    if (throttled >= kThrottledHigh) {
      return add(of, kAdvisedCpus, request, std::max(request, peak),
                 "throttled in " + std::to_string(throttled / 10) + "% of its worst 5 minutes");
    }
    advise(
        of, kAdvisedCpus, {request, peak, throttled <= kThrottledLow},
        "used " + readable_number(static_cast<double>(peak) / 1000) + " in its busiest 5 minutes");
  }

  // Adds advice on the memory request. Less memory is never recommended for a service with volumes,
  // because its unused memory serves as the cache for its files.
  void advise_on_memory(const UsePeaks& of) {
    const auto is_said = [&](const UseAdvice& one) {
      return one.companion == of.companion && one.key == kAdvisedMemory.key;
    };
    if (!of.figures.memory || std::ranges::any_of(advice_, is_said)) return;
    const std::int64_t peak = whole_megabytes(*of.figures.memory);
    advise(of, kAdvisedMemory,
           {whole_megabytes(of.figures.memory_request), peak, !killed_ && service_.volumes.empty()},
           "used up to " + readable_size(static_cast<double>(peak)));
  }

  struct Observation {
    std::int64_t request;
    std::int64_t peak;
    bool may_lower;
  };
  void advise(const UsePeaks& of, const AdvisedResource& resource, Observation seen,
              std::string why) {
    const std::int64_t advised = with_margin(seen.peak, resource);
    const bool too_near = seen.peak * 100 >= seen.request * kRaiseAtPercent && seen.peak > 0;
    const bool far_above = seen.may_lower && of.measured_for >= kDownsizeHistoryMin &&
                           advised * kDownsizeFactor <= seen.request &&
                           (seen.request - advised) * service_.wanted >= resource.saving_min;
    if (too_near || far_above) add(of, resource, seen.request, seen.peak, std::move(why));
  }

  void add(const UsePeaks& of, const AdvisedResource& resource, std::int64_t request,
           std::int64_t peak, std::string why) {
    const std::int64_t advised = with_margin(peak, resource);
    advice_.push_back({of.companion, resource.key, request, advised,
                       (request - advised) * service_.wanted, of.measured_for, std::move(why)});
  }

  const services::ServiceStatus& service_;
  std::vector<UsePeaks> peaks_;
  Time now_;
  Time deployed_;  // The time at which the current version was deployed, or 0 if it is unknown.
  bool killed_ = false;
  std::vector<UseAdvice> advice_;
};

}  // namespace

std::vector<UseAdvice> advice_for(const services::ServiceStatus& service,
                                  const std::vector<UsePeaks>& peaks, Time now) {
  if (service.state == "down" || service.state == "stopping") return {};
  return UseAdviser(service, peaks, now).all();
}

}  // namespace meseta
