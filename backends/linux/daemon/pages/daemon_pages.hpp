// DaemonPages are all pages of a daemon that show data, and the one that sets its log level.
//
//     /health  /healthz  /version  /flags            of every daemon
//     /logging/toggle                                see log_toggle.hpp
//     /files/browse  /files/read  /files/download    of sandboxes; see sandbox_files.hpp
//     /files/debug                                   the paths that these three know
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

// For web pages of other origins, which may load scripts but not data.
struct ScriptCallback {
  explicit ScriptCallback(const HttpRequest& request)
      : name(request.parameter("jsonp")), for_known_page(request.from_known_page) {}

  std::string name;  // Empty: the request is for data.
  bool for_known_page;
};
[[nodiscard]] HttpResponse with_callback(HttpResponse response, const ScriptCallback& callback);
[[nodiscard]] HttpResponse version_page();

class DaemonPages {
 public:
  // All references must outlive it.
  DaemonPages(Reactor& reactor, EventLog& log, const Master& master,
              const std::vector<std::unique_ptr<Agent>>& agents, HostLauncher& launcher)
      : DaemonPages(reactor, log, master) {
    agents_.emplace(agents, files_, launcher, master.authorizer(), reactor.clock());
  }
  // For a process that cannot have agents.
  DaemonPages(Reactor& reactor, EventLog& log, const Master& master)
      : reactor_(reactor), log_toggle_(reactor, log), observed_(master) {}

  void set_info(DaemonInfo info) { info_ = std::move(info); }
  [[nodiscard]] const DaemonInfo& info() const { return info_; }
  [[nodiscard]] LogToggle& log_toggle() { return log_toggle_; }
  [[nodiscard]] const SandboxFiles& sandbox_files() const { return files_; }
  // Shows the master, which is in this process. The returned observer must be attached to the loop.
  // It passes all that it observes on to `next`.
  [[nodiscard]] Observer& add_master(Observer& next);
  // The same for the agents of this process.
  [[nodiscard]] Observer& agent_observer(Observer& next) { return agents_->observer(next); }
  void add_agent(std::string folder, NodeId node) {
    files_.add(std::move(folder));
    agents_->add_agent(node);
  }

  [[nodiscard]] MasterHistory& master_history() {
    return master_->master_history();
  }  // After add_master().
  void follow_services(ServiceSource source) { master_->follow(reactor_, std::move(source)); }

  void show(const HttpRequest& request, const Subject& reader,
            const std::shared_ptr<HttpExchange>& exchange);

 private:
  // Makes the page in the background.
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
