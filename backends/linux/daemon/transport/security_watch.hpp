// SecurityWatch reloads the certificates and credentials of a process when their files change.
//
// It checks the files once a second, following symbolic links. It reloads them on SIGHUP, and when
// they have changed and then stayed unchanged for a second. The delay is needed because a partly
// written file can look valid. If a reload fails, the previous contents stay in force and the
// reload is retried. The watch also logs a warning when a certificate is about to expire.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/io/net/security.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

class MetricWriter;

// Installs a handler so that SIGHUP makes each SecurityWatch of this process reload its files,
// instead of terminating the process. Programs that the process starts still get the default action
// for SIGHUP.
void reload_on_sighup();

class SecurityWatch {
 public:
  // `reactor` and `log` must outlive this object, and this object must exist as long as the reactor
  // runs.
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
  bool checking_ = false;  // True while a background thread is checking a copy of `sources_`.
};

}  // namespace meseta
