// Debian 12's libstdc++ needs this one function of glibc 2.36. bundle.sh lets its copy take the
// function from here where glibc lacks it, as in Ubuntu 22.04.
#include <unistd.h>

#include <cstdint>
#include <cstdlib>

extern "C" __attribute__((visibility("default"))) std::uint32_t arc4random() noexcept {
  std::uint32_t number = 0;
  if (getentropy(&number, sizeof number) != 0) std::abort();  // As glibc does.
  return number;
}
