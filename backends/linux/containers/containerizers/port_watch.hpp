// PortWatch periodically searches for containers that listen on ports that are not their own, for
// the isolator `network/ports`. One search in the background covers all containers. Without that
// isolator, PortWatch does nothing.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>

#include "backends/linux/containers/isolators/network/listening_ports.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

class PortWatch {
 public:
  // `isolator` is null if the agent does not use `network/ports`.
  PortWatch(Reactor& reactor, std::shared_ptr<const ListeningPorts> isolator)
      : reactor_(reactor), isolator_(std::move(isolator)) {}

  // Reports that a container listens on ports that are not its own. It is called again only when
  // those ports change. `enforced` is true if the container must be stopped.
  using Report = std::function<void(const Limitation& violation, bool enforced)>;
  // Starts watching the container whose meseta-init has the pid `init`.
  void add(int init, const InitFolder& folder, Report report);
  void remove(int init) { watched_.erase(init); }

 private:
  struct Watched {
    InitFolder folder;
    Report report;
    std::string reported;  // The message of the last violation that was reported for the container.
  };

  void schedule();
  void search();
  void report(const ListeningPorts::Violations& violations);

  Reactor& reactor_;
  std::shared_ptr<const ListeningPorts> isolator_;
  std::map<int, Watched> watched_;
  bool scheduled_ = false;  // True if a search is scheduled or in progress.
};

}  // namespace meseta
