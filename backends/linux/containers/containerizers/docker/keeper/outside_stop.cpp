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

// People send the signals for a reload with `docker kill` to a program that is to go on.
bool is_stop_event(const JsonValue& event) {
  const int signal = std::atoi(value_at(event, "Actor.Attributes.signal").c_str());
  return !is_exit_event(event) && signal != SIGHUP && signal != SIGUSR1 && signal != SIGUSR2;
}

// Returns nothing if the engine does not tell its events.
std::optional<std::vector<JsonValue>> events_of_end(DockerEngine& engine,
                                                    const std::string& container) {
  const std::string filters = json_object(
      {{"container", json_array({json_quoted(container)})}, {"event", R"(["kill","stop","die"])"}});
  const auto answer = engine.ask(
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
  // An engine logs the exit a moment after it has told it. A new engine knows no earlier events.
  for (int attempt = 0; !engine_was_away && attempt < kExitEventAttemptsMax; ++attempt) {
    const auto events = events_of_end(engine, container);
    if (!events) break;
    if (std::ranges::any_of(*events, is_stop_event)) return true;
    if (std::ranges::any_of(*events, is_exit_event)) return false;
    poll(nullptr, 0, kExitEventPauseMs);
  }
  // The containers of Podman, and those of Docker with live-restore, outlast their engine.
  const auto about = engine.ask("GET", "/info");
  return !about ||
         (about->value("LiveRestoreEnabled") != "true" && about->value("BuildahVersion").empty());
}

}  // namespace meseta::docker
