#include "backends/linux/daemon/pages/cluster_timeline.hpp"

#include <charconv>
#include <cmath>

#include "services/status.hpp"

namespace meseta {

void ClusterTimeline::start_sampling(Reactor& reactor) {
  const Time now = reactor.clock().now();
  if (master_.leading()) samples_.push_back(sample(now));
  while (!samples_.empty() && now - samples_.front().at > kRetention) samples_.pop_front();
  reactor.after(kInterval, [weak = weak_from_this(), &reactor] {
    if (const auto timeline = weak.lock()) timeline->start_sampling(reactor);
  });
}

ClusterTimeline::Sample ClusterTimeline::sample(Time now) const {
  const Quantities total = master_.allocator()->capacity() + master_.allocator()->revocable();
  const auto share = [&](KnownName name) -> std::int64_t {
    const auto whole = static_cast<double>(total.get(name).milli);
    const auto used = static_cast<double>(master_.allocated().get(name).milli);
    return whole > 0 ? std::llround(1000 * used / whole) : 0;
  };
  const auto tasks = [&](auto... states) {
    return (master_.stats().tasks[static_cast<std::size_t>(states)] + ...);
  };
  Sample totals{.at = now,
                .cpus = share(KnownName::Cpus),
                .mem = share(KnownName::Mem),
                .running = tasks(TaskState::Running),
                .waiting = tasks(TaskState::Staging, TaskState::Starting, TaskState::Killing,
                                 TaskState::Unreachable) +
                           removed_.in_state_unreachable()};
  for (const auto& [space, statuses] : source_.all()) {
    std::uint64_t count = 0;
    for (const auto& status : statuses) count += status->waiting;
    if (count > 0) totals.unplaced.emplace_back(space, count);
  }
  return totals;
}

HttpResponse ClusterTimeline::page(const HttpRequest& request, const Subject& reader,
                                   Time now) const {
  const std::string given = request.parameter("since");
  std::uint64_t since = 0;
  const auto read = std::from_chars(given.data(), given.data() + given.size(), since);
  if (!given.empty() && (read.ec != std::errc{} || read.ptr != given.data() + given.size())) {
    return refused(400, "since: expected a Unix time in whole seconds");
  }
  std::map<ServiceSource::Space, bool> shown;
  std::string body;
  JsonWriter json(body);
  const auto write = [&](const Sample& one) {
    const std::uint64_t time = (one.at - Time{}) / seconds(1);
    if (time <= since) return;
    since = time;
    std::uint64_t waiting = one.waiting;
    for (const auto& [space, count] : one.unplaced) {
      const auto [known, is_new] = shown.try_emplace(space);
      if (is_new) known->second = source_.is_visible(space, reader);
      if (known->second) waiting += count;
    }
    json.open_object(JsonWriter::Shape::Flat);
    json.key("time").number(time);
    json.key("cpus_percent").fixed(one.cpus, 1);
    json.key("mem_percent").fixed(one.mem, 1);
    json.key("running").number(one.running);
    json.key("waiting").number(waiting);
    json.close();
  };
  json.open_object();
  json.key("samples").open_array();
  for (const Sample& one : samples_) write(one);
  write(sample(now));
  json.close();
  json.close();
  return json_response(std::move(body));
}

}  // namespace meseta
