#include "backends/linux/daemon/process/limit_watch.hpp"

#include <string>

#include "backends/linux/daemon/metrics/metric_writer.hpp"
#include "backends/linux/io/os/machine.hpp"

namespace meseta {

namespace {

struct LimitText {
  const char* name;
  const char* effect;
};

// The name and the effect of each limit, in the order of the enum ServerLimit.
constexpr std::array<LimitText, kServerLimits> kLimitTexts{{
    {"connections",
     "an idle connection was closed; raise --max-connections or the open file limit"},
    {"sessions",
     "an agent, a framework or an event stream was refused; raise --max-connections or the open "
     "file limit"},
    {"files", "new connections are waiting because the process cannot open any more files"},
    {"requests", "a request was refused because too much request data is being received at once"},
    {"unread_events", "a stream was closed because its client is not reading it"},
}};

}  // namespace

LimitWatch::LimitWatch(const Clock& clock, EventLog& log, HttpServer& server)
    : clock_(clock), log_(log), server_(server) {
  server_.on_limit([this](ServerLimit limit) { record(limit); });
}

void LimitWatch::record(ServerLimit limit) {
  const auto index = static_cast<std::size_t>(limit);
  Count& count = counts_.at(index);
  ++count.times;
  if (!count.lines.allows(clock_.now())) return;
  log_.write(LogLevel::Warning, "limit_reached",
             {{"limit", kLimitTexts.at(index).name},
              {"why", kLimitTexts.at(index).effect},
              {"connections_max", std::to_string(server_.connections_max())},
              {"files_max", std::to_string(file_limit())},
              {"skipped", count.lines.take_skipped()}});
}

void LimitWatch::write(MetricWriter& out) const {
  out.add({"http/connections", "http_connections", "Open connections of clients and agents."}, {},
          std::uint64_t{server_.connections()});
  out.add({"http/connections_max", "http_connections_max",
           "Maximum number of connections, set by --max-connections and the open file limit."},
          {}, std::uint64_t{server_.connections_max()});
  for (std::size_t i = 0; i < kServerLimits; ++i) {
    out.add({"http/limits_reached/{limit}", "http_limits_reached_total",
             "Number of times that a server limit was reached."},
            {kLimitTexts.at(i).name}, counts_.at(i).times);
  }
}

}  // namespace meseta
