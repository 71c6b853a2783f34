// Measures how long the engine is blocked while a client reads a page of a large cluster.
//
// The pages of a master with many agents, frameworks and tasks are read over HTTP: first part by
// part, as daemons write them, and then in one go. Meanwhile the engine runs as often as it can.
// The result is the longest time between two of its turns, as wall time and as the thread's
// processor time. The second is less if other programs use the processors.
//
//     pages [--tiny]
#include <algorithm>
#include <chrono>
#include <cstdio>
#include <ctime>
#include <string>
#include <string_view>
#include <thread>

#include "backends/linux/daemon/pages/master_pages.hpp"
#include "backends/linux/io/net/http_client.hpp"
#include "backends/linux/io/net/http_server.hpp"
#include "engine/base/check.hpp"
#include "engine/event/bodies.hpp"
#include "engine/resources/text_form.hpp"

namespace meseta::bench {
namespace {

struct Size {
  std::uint32_t agents;
  std::uint32_t frameworks;
  std::uint32_t tasks;
};

struct Nobody final : Observer {
  void handled(const Handled&, std::span<const Want>) override {}
};

class Cluster {
 public:
  Cluster(const Size& size, const Clock& clock) : pages_(master_, clock, {}, nobody_) {
    const auto resources = make_ref(*parse_resources("cpus:0.1;mem:32"));
    const auto info = make_ref(AgentInfo{.hostname = Text("computer-of-the-rack"),
                                         .resources = *parse_resources("cpus:64;mem:262144"),
                                         .ip = Text("10.0.0.1")});
    std::vector<Record> records;
    for (std::uint32_t i = 0; i < size.agents; ++i) {
      records.emplace_back(AgentAdmitted{agent(i), info});
    }
    for (std::uint32_t i = 0; i < size.frameworks; ++i) {
      records.emplace_back(FrameworkAdmitted{
          framework(i), make_ref(FrameworkInfo{.name = Text("framework-" + std::to_string(i)),
                                               .user = Text("nobody"),
                                               .roles = {Text("role-" + std::to_string(i % 100))},
                                               .failover_timeout = days(7)})});
    }
    tell({bodies_.make(Boot{}), {}, {}});
    tell({bodies_.make(Elected{Epoch{2}, std::move(records)}), {}, {}});
    for (std::uint32_t i = 0; i < size.agents; ++i) {
      RegisterAgent back{.agent = agent(i), .info = info};
      for (std::uint32_t task = i; task < size.tasks; task += size.agents) {
        const FrameworkId owner = framework(task % size.frameworks);
        const Text name("a-task-with-a-name-as-usual-" + std::to_string(task));
        back.tasks.push_back(
            {.framework = owner,
             .task = make_ref(TaskInfo{.name = name, .agent = agent(i), .resources = resources}),
             .state = TaskState::Running});
        for (const TaskState state : {TaskState::Staging, TaskState::Running}) {
          pages_.master_history().handled(
              {.now = clock.now(),
               .event = {.body = bodies_.make(Update{{.framework = owner,
                                                      .task = name,
                                                      .timestamp = clock.now(),
                                                      .state = state}})}},
              {});
        }
      }
      tell({bodies_.make(std::move(back)), SessionId{i + 1}, NodeId{i + 1}});
    }
    CHECK(master_.tasks() == size.tasks);
  }

  MasterPages& pages() { return pages_; }

 private:
  static AgentId agent(std::uint32_t i) { return {1, i}; }
  static FrameworkId framework(std::uint32_t i) { return {1, i}; }

  void tell(const Event& event) {
    Outbox out(bodies_);
    master_.handle(event, Time{} + seconds(1), out);
  }

  Bodies bodies_;
  Nobody nobody_;
  Master master_{MasterOptions{}};
  MasterPages pages_;
};

// The longest time between two turns of the engine, in milliseconds.
class Waits {
 public:
  explicit Waits(Reactor& reactor) {
    reactor.after_turns([this, &reactor] {
      const double wall = milliseconds_of(CLOCK_MONOTONIC);
      const double computed = milliseconds_of(CLOCK_THREAD_CPUTIME_ID);
      longest_ = std::max(longest_, wall - wall_);
      computed_ = std::max(computed_, computed - thread_);
      wall_ = wall;
      thread_ = computed;
      reactor.schedule_turn();
    });
  }
  void begin() {
    wall_ = milliseconds_of(CLOCK_MONOTONIC);
    thread_ = milliseconds_of(CLOCK_THREAD_CPUTIME_ID);
    longest_ = computed_ = 0;
  }
  [[nodiscard]] double longest() const { return longest_; }
  [[nodiscard]] double computed() const { return computed_; }

 private:
  static double milliseconds_of(clockid_t clock) {
    timespec time{};
    clock_gettime(clock, &time);
    return static_cast<double>(time.tv_sec) * 1e3 + static_cast<double>(time.tv_nsec) / 1e6;
  }

  double wall_ = 0;
  double thread_ = 0;
  double longest_ = 0;
  double computed_ = 0;
};

// The same response, made as a whole.
HttpResponse in_one_go(HttpResponse response) {
  if (!response.next_part) return response;
  response.shared_part = nullptr;
  response.next_part = [rest = response.next_part](std::string& text) {
    while (rest(text) == HttpPart::More) continue;
    return HttpPart::Last;
  };
  return response;
}

void measure(const Size& size) {
  Reactor reactor;
  Cluster cluster(size, reactor.clock());
  bool whole = false;
  HttpServer server(reactor, [&](const HttpRequest& request, const auto& exchange) {
    HttpResponse response = *cluster.pages().get(request.path, request, {});
    exchange->answer(whole ? in_one_go(std::move(response)) : std::move(response));
  });
  const auto port = server.listen("127.0.0.1", 0);
  const auto client = HttpClient::create("127.0.0.1:" + std::to_string(*port));
  Waits waits(reactor);
  std::printf("%-34s %10s %9s %12s %12s\n", "", "bytes", "ms", "waited, ms", "computed, ms");
  for (const std::string_view page :
       {"/state", "/state gzip", "/tasks", "/tasks?limit=-1", "/frameworks", "/slaves",
        "/state-summary", "/roles", "/metrics/snapshot", "/metrics"}) {
    for (whole = false;; whole = true) {
      HttpRequest request{.method = "GET",
                          .path = std::string(page.substr(0, page.find_first_of(" ?")))};
      request.headers = {{"Cache-Control", "no-cache"}};
      if (page.ends_with("gzip")) request.headers.emplace_back("Accept-Encoding", "gzip");
      if (page.find('?') != std::string_view::npos) request.query = page.substr(page.find('?') + 1);
      std::size_t bytes = 0;
      const auto begun = std::chrono::steady_clock::now();
      std::thread reader([&] {
        const auto answer = client->ask(request);
        CHECK(answer.has_value() && answer->status == 200);
        bytes = answer->body.size();
        reactor.stop();
      });
      waits.begin();
      reactor.run();
      reader.join();
      const std::chrono::duration<double, std::milli> span =
          std::chrono::steady_clock::now() - begun;
      std::printf("%-20s %13s %10zu %9.1f %12.2f %12.2f\n", std::string(page).c_str(),
                  whole ? "in one go" : "part by part", bytes, span.count(), waits.longest(),
                  waits.computed());
      if (whole) break;
    }
  }
}

}  // namespace
}  // namespace meseta::bench

int main(int argc, char** argv) {
  const bool tiny = argc > 1 && std::string_view(argv[1]) == "--tiny";
  meseta::bench::measure(tiny ? meseta::bench::Size{20, 10, 1'000}
                              : meseta::bench::Size{2'000, 1'000, 100'000});
}
