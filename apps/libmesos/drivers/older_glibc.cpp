// Debian 12's libstdc++ needs arc4random(), which was added in glibc 2.36. bundle.sh makes the
// bundled copy of libstdc++ use this definition on systems whose glibc lacks the function, such as
// Ubuntu 22.04.
#include <unistd.h>

#include <cstdint>
#include <cstdlib>

extern "C" __attribute__((visibility("default"))) std::uint32_t arc4random() noexcept {
  std::uint32_t number = 0;
  if (getentropy(&number, sizeof number) != 0) std::abort();  // glibc also aborts here.
  return number;
}
