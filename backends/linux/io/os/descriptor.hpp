// Descriptor owns a file descriptor, and closes it in its destructor.
#pragma once

#include <unistd.h>

#include <utility>

namespace meseta {

class Descriptor {
 public:
  explicit Descriptor(int number = -1) : number_(number) {}
  Descriptor(Descriptor&& other) noexcept : number_(std::exchange(other.number_, -1)) {}
  Descriptor& operator=(Descriptor&& other) noexcept {
    std::swap(number_, other.number_);
    return *this;
  }
  ~Descriptor() {
    if (number_ >= 0) close(number_);
  }

  // Returns the file descriptor. It is negative if the file could not be opened, and errno then
  // holds the reason.
  [[nodiscard]] int get() const { return number_; }
  // Returns the file descriptor and gives up ownership of it. The caller must close it.
  [[nodiscard]] int release() { return std::exchange(number_, -1); }

 private:
  int number_;
};

}  // namespace meseta
