// GuestLauncher is a second launcher on the machines of a SimLauncher, for tasks that are no
// scripts. It is asked first, and hears what happens to the machines.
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

  // As in Launcher. False: the task is none of its own.
  virtual bool launch(NodeId from, const RunTask& run) = 0;
  virtual bool check(NodeId from, const RunTask& run, CheckPurpose purpose) = 0;
  virtual bool kill(NodeId from, FrameworkId framework, const Text& task) = 0;
  virtual bool recover(NodeId from, FrameworkId framework, const Text& task) = 0;
  virtual bool reap(NodeId from, FrameworkId framework, const Text& task) = 0;

  // As in SimLauncher.
  virtual void join(Place place) = 0;
  virtual void leave(Place place) = 0;
  virtual void vanish(Place place) = 0;
  virtual void strike(Place place, std::uint32_t per_million, std::uint64_t strike) = 0;
};

}  // namespace meseta
