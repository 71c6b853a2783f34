// DaemonPages serves all pages of a daemon that show data, and the page that sets the daemon's log
// level.
//
//     /health  /healthz  /version  /flags            of every daemon
//     /logging/toggle                                see log_toggle.hpp
//     /files/browse  /files/read  /files/download    of sandboxes; see sandbox_files.hpp
//     /files/debug                                   the paths that the three file pages accept
//     /state  /tasks  /metrics/snapshot  ...         of the master in this process, or else of the
//                                                    agent; see master_pages.hpp, agent_pages.hpp
//
// `/master/X` means `/X`, and `/slave(N)/X` is the page X of the Nth agent in this process. Path
// segments after the name of a page are ignored, so `/state/` is `/state`. With `?jsonp=NAME` the
// answer is JavaScript that calls the function NAME with the JSON.
//
// No page blocks the engine for more than a millisecond: long pages are written in parts, and pages
// that read the disk are made in the background.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "backends/linux/daemon/log/log_toggle.hpp"
#include "backends/linux/daemon/pages/agent_pages.hpp"
#include "backends/linux/daemon/pages/master_pages.hpp"
#include "backends/linux/daemon/pages/sandbox_files.hpp"
#include "backends/linux/io/net/http_exchange.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

// The JSONP callback that a request asks for. JSONP serves web pages of other origins, which a
// browser allows to load scripts but not JSON data.
struct ScriptCallback {
  explicit ScriptCallback(const HttpRequest& request)
      : name(request.parameter("jsonp")), for_known_page(request.from_known_page) {}

  // The name of the JavaScript function to call. Empty if the request asks for plain data.
  std::string name;
  bool for_known_page;
};
[[nodiscard]] HttpResponse with_callback(HttpResponse response, const ScriptCallback& callback);
[[nodiscard]] HttpResponse version_page();

class DaemonPages {
 public:
  // All reference arguments must outlive this object.
  DaemonPages(Reactor& reactor, EventLog& log, const Master& master,
              const std::vector<std::unique_ptr<Agent>>& agents, HostLauncher& launcher)
      : DaemonPages(reactor, log, master) {
    agents_.emplace(agents, files_, launcher, master.authorizer(), reactor.clock());
  }
  // Creates the pages for a process that cannot have agents.
  DaemonPages(Reactor& reactor, EventLog& log, const Master& master)
      : reactor_(reactor), log_toggle_(reactor, log), observed_(master) {}

  void set_info(DaemonInfo info) { info_ = std::move(info); }
  [[nodiscard]] const DaemonInfo& info() const { return info_; }
  [[nodiscard]] LogToggle& log_toggle() { return log_toggle_; }
  [[nodiscard]] const SandboxFiles& sandbox_files() const { return files_; }
  // Adds the pages of the master, which must run in this process. The returned observer must be
  // attached to the event loop. It passes every observed event on to `next`.
  [[nodiscard]] Observer& add_master(Observer& next);
  // Returns the observer that counts the metrics of this process's agents. It must be attached to
  // the event loop, and passes every observed event on to `next`.
  [[nodiscard]] Observer& agent_observer(Observer& next) { return agents_->observer(next); }
  void add_agent(std::string folder, NodeId node) {
    files_.add(std::move(folder));
    agents_->add_agent(node);
  }

  // Returns the master's history. It may be called only after add_master().
  [[nodiscard]] MasterHistory& master_history() { return master_->master_history(); }
  void set_service_source(ServiceSource source) {
    master_->start_timeline(reactor_, std::move(source));
  }

  void show(const HttpRequest& request, const Subject& reader,
            const std::shared_ptr<HttpExchange>& exchange);

 private:
  // Runs `make` on a background thread, and answers `exchange` with the result.
  void answer(const DiskPage& make, const ScriptCallback& callback,
              const std::shared_ptr<HttpExchange>& exchange);
  [[nodiscard]] std::optional<AnyPage> find(std::string_view path, std::optional<std::size_t> agent,
                                            const HttpRequest& request, const Subject& reader);
  [[nodiscard]] std::optional<AnyPage> files(std::string_view path, const HttpRequest& request,
                                             const Subject& reader) const;
  [[nodiscard]] HttpResponse flags() const;

  Reactor& reactor_;
  LogToggle log_toggle_;
  const Master& observed_;
  DaemonInfo info_;
  SandboxFiles files_;
  std::optional<AgentPages> agents_;
  std::optional<MasterPages> master_;
};

}  // namespace meseta
