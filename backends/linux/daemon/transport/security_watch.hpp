// SecurityWatch is what keeps the certificates and credentials of a process up to date.
//
// It looks at their files each second, through symbolic links. It reads them again on SIGHUP, and
// when they have changed and then stayed the same for a second, as a part of a file can be valid.
// While that fails, the former ones stay in force, and it tries again. It warns of a certificate
// that ends.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/io/net/security.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

class MetricWriter;

// From now on SIGHUP is for the watches of this process, and does not end it. Programs that it
// starts get the default action.
void reload_on_sighup();

class SecurityWatch {
 public:
  // Reactor and log must outlive it. It must outlive the reactor's last turn.
  SecurityWatch(Reactor& reactor, EventLog& log, const Security& security,
                const std::shared_ptr<const Tls>& store_tls);
  ~SecurityWatch();
  SecurityWatch(const SecurityWatch&) = delete;
  SecurityWatch& operator=(const SecurityWatch&) = delete;

  void write(MetricWriter& out) const;

 private:
  struct Source;
  struct Certificate;

  void tick();
  void update(std::vector<Source> sources, bool asked);

  Reactor& reactor_;
  EventLog& log_;
  std::vector<Source> sources_;
  std::vector<Certificate> certificates_;
  std::uint32_t sighups_served_ = 0;
  bool looking_ = false;  // A thread has a copy of the sources.
};

}  // namespace meseta
