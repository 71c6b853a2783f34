#include "bench/daemon/child.hpp"

#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstdlib>
#include <ctime>
#include <fstream>
#include <string>

#include "engine/base/check.hpp"

namespace meseta::bench {

Child::Child(const std::function<void(const Ready&)>& work) {
  std::array<int, 2> ready{};
  CHECK(pipe(ready.data()) == 0);
  pid_ = fork();
  CHECK(pid_ >= 0);
  if (pid_ == 0) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    close(ready[0]);
    work([&](std::uint16_t port) {
      CHECK(write(ready[1], &port, sizeof port) == sizeof port);
      close(ready[1]);
    });
    std::_Exit(0);
  }
  close(ready[1]);
  CHECK(read(ready[0], &port_, sizeof port_) == sizeof port_);
  close(ready[0]);
}

Child::~Child() {
  if (pid_ != 0) end();
}

double Child::cpu_seconds() const {
  clockid_t clock = 0;
  timespec used{};
  CHECK(clock_getcpuclockid(pid_, &clock) == 0);
  CHECK(clock_gettime(clock, &used) == 0);
  return static_cast<double>(used.tv_sec) + static_cast<double>(used.tv_nsec) / 1e9;
}

double Child::resident_mib() const {
  std::ifstream pages("/proc/" + std::to_string(pid_) + "/statm");
  double all = 0;
  double resident = 0;
  pages >> all >> resident;
  return resident * static_cast<double>(sysconf(_SC_PAGESIZE)) / (1U << 20U);
}

void Child::pause() const { kill(pid_, SIGSTOP); }

void Child::resume() const { kill(pid_, SIGCONT); }

double Child::end() {
  kill(pid_, SIGTERM);
  resume();
  rusage used{};
  wait4(pid_, nullptr, 0, &used);
  pid_ = 0;
  return static_cast<double>(used.ru_utime.tv_sec + used.ru_stime.tv_sec) +
         static_cast<double>(used.ru_utime.tv_usec + used.ru_stime.tv_usec) / 1e6;
}

}  // namespace meseta::bench
