#include "backends/linux/containers/containerizers/docker/keeper/outside_stop.hpp"

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <ctime>

#include "backends/linux/io/os/percent.hpp"
#include "engine/resources/compact_json.hpp"

namespace meseta::docker {

namespace {

// People send these signals with `docker kill` to a program that is to go on.
bool asks_for_reload(const JsonValue& event) {
  const int signal = std::atoi(value_at(event, "Actor.Attributes.signal").c_str());
  return signal == SIGHUP || signal == SIGUSR1 || signal == SIGUSR2;
}

}  // namespace

std::string engine_time() {
  timespec time{};
  clock_gettime(CLOCK_REALTIME, &time);
  const std::string nanos = std::to_string(time.tv_nsec);
  return std::to_string(time.tv_sec) + "." + std::string(9 - nanos.size(), '0') + nanos;
}

bool may_have_been_stopped(DockerEngine engine, const std::string& container,
                           bool engine_was_away) {
  // An engine that has restarted has forgotten its events.
  if (engine_was_away) {
    const auto about = engine.ask("GET", "/info");
    if (!about || about->value("LiveRestoreEnabled") != "true") return true;
  }
  const std::string filters = json_object(
      {{"container", json_array({json_quoted(container)})}, {"event", R"(["kill","stop"])"}});
  const auto events = engine.ask(
      "GET", "/events?since=1&until=" + engine_time() + "&filters=" + percent_encoded(filters, ""));
  return !events || !events->good() ||
         !std::ranges::all_of(JsonLines().read(events->body + "\n"), asks_for_reload);
}

}  // namespace meseta::docker
