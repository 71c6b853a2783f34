// Child is a process for one side of a measurement. It ends with this object and with this process.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <functional>

namespace meseta::bench {

class Child {
 public:
  // `work` calls Ready once, with its port if it has one. The constructor waits for that.
  using Ready = std::function<void(std::uint16_t)>;
  explicit Child(const std::function<void(const Ready&)>& work);
  ~Child();
  Child(const Child&) = delete;
  Child& operator=(const Child&) = delete;

  [[nodiscard]] std::uint16_t port() const { return port_; }

  [[nodiscard]] double cpu_seconds() const;  // Processor time so far.
  [[nodiscard]] double resident_mib() const;
  void pause() const;
  void resume() const;
  // Ends it. Returns the processor time of the process and its children.
  double end();

 private:
  pid_t pid_;
  std::uint16_t port_ = 0;
};

}  // namespace meseta::bench
