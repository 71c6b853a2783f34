#include "backends/linux/containers/containerizers/docker/keeper/outside_stop.hpp"

#include <poll.h>

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <ctime>
#include <optional>
#include <vector>

#include "backends/linux/io/os/percent.hpp"
#include "engine/resources/compact_json.hpp"

namespace meseta::docker {

namespace {

constexpr int kExitEventAttemptsMax = 20;
constexpr int kExitEventPauseMs = 100;

bool is_exit_event(const JsonValue& event) { return value_at(event, "Action").starts_with("die"); }

// Returns true if `event` says that the container was asked to stop. SIGHUP, SIGUSR1 and SIGUSR2 do
// not count, because users send them with `docker kill` to make a program reload and keep running.
bool is_stop_event(const JsonValue& event) {
  const int signal = std::atoi(value_at(event, "Actor.Attributes.signal").c_str());
  return !is_exit_event(event) && signal != SIGHUP && signal != SIGUSR1 && signal != SIGUSR2;
}

// Returns the container's `kill`, `stop` and `die` events, or nullopt if the request to the Docker
// engine fails.
std::optional<std::vector<JsonValue>> events_of_end(DockerEngine& engine,
                                                    const std::string& container) {
  const std::string filters = json_object(
      {{"container", json_array({json_quoted(container)})}, {"event", R"(["kill","stop","die"])"}});
  const auto answer = engine.request(
      "GET", "/events?since=1&until=" + engine_time() + "&filters=" + percent_encoded(filters, ""));
  if (!answer || !answer->good()) return std::nullopt;
  return JsonLines().read(answer->body + "\n");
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
  // Poll, because the engine logs the exit event a moment after it has reported the exit. A
  // restarted engine has lost the earlier events, so it is not asked.
  for (int attempt = 0; !engine_was_away && attempt < kExitEventAttemptsMax; ++attempt) {
    const auto events = events_of_end(engine, container);
    if (!events) break;
    if (std::ranges::any_of(*events, is_stop_event)) return true;
    if (std::ranges::any_of(*events, is_exit_event)) return false;
    poll(nullptr, 0, kExitEventPauseMs);
  }
  // The events gave no answer, so assume that a shutdown of the engine stopped the container. The
  // exceptions are Podman, and Docker with live-restore, whose containers survive a shutdown.
  const auto about = engine.request("GET", "/info");
  return !about ||
         (about->value("LiveRestoreEnabled") != "true" && about->value("BuildahVersion").empty());
}

}  // namespace meseta::docker
