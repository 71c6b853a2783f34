// GuestLauncher is a second launcher on the machines of a SimLauncher. It runs the tasks that are
// not simulated by a script. The SimLauncher passes each request to the guest first, and notifies
// the guest of what happens to the machines.
#pragma once

#include <cstdint>

#include "backends/sim/links.hpp"
#include "engine/event/messages.hpp"

namespace meseta {

class GuestLauncher {
 public:
  GuestLauncher() = default;
  GuestLauncher(const GuestLauncher&) = delete;
  GuestLauncher& operator=(const GuestLauncher&) = delete;
  virtual ~GuestLauncher() = default;

  // These functions have the same meaning as in Launcher. Each returns true if the guest has
  // handled the request, and false if the task does not belong to the guest.
  virtual bool launch(NodeId from, const RunTask& run) = 0;
  virtual bool check(NodeId from, const RunTask& run, CheckPurpose purpose) = 0;
  virtual bool kill(NodeId from, FrameworkId framework, const Text& task) = 0;
  virtual bool recover(NodeId from, FrameworkId framework, const Text& task) = 0;
  virtual bool reap(NodeId from, FrameworkId framework, const Text& task) = 0;

  // The SimLauncher calls these functions from its own functions of the same names, when an agent
  // process starts, an agent process ends, a computer ends, or a fault makes tasks fail.
  virtual void join(Place place) = 0;
  virtual void leave(Place place) = 0;
  virtual void vanish(Place place) = 0;
  virtual void crash_tasks(Place place, std::uint32_t per_million, std::uint64_t strike) = 0;
};

}  // namespace meseta
