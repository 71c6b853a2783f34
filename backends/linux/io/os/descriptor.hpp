// Descriptor is an open file that is closed when this object is destroyed.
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

  // Negative if the file could not be opened; errno is the reason.
  [[nodiscard]] int get() const { return number_; }
  // The caller closes it from now on.
  [[nodiscard]] int release() { return std::exchange(number_, -1); }

 private:
  int number_;
};

}  // namespace meseta
