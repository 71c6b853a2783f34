// PortWatch is the timer of the isolator `network/ports`: one search in each interval, in the
// background, for all containers together. Without that isolator it does nothing.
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
  // `isolator` can be null.
  PortWatch(Reactor& reactor, std::shared_ptr<const ListeningPorts> isolator)
      : reactor_(reactor), isolator_(std::move(isolator)) {}

  // Is called again only when the ports have changed. `enforced`: the container has to end.
  using Report = std::function<void(const Limitation& violation, bool enforced)>;
  // `init`: the pid of the container's init.
  void add(int init, const InitFolder& folder, Report report);
  void remove(int init) { watched_.erase(init); }

 private:
  struct Watched {
    InitFolder folder;
    Report report;
    std::string reported;  // The message of its last violation.
  };

  void schedule();
  void search();
  void report(const ListeningPorts::Violations& violations);

  Reactor& reactor_;
  std::shared_ptr<const ListeningPorts> isolator_;
  std::map<int, Watched> watched_;
  bool scheduled_ = false;  // A search is due or under way.
};

}  // namespace meseta
