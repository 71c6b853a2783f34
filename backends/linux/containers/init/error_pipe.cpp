#include "backends/linux/containers/init/error_pipe.hpp"

#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <string>

namespace meseta::init {

void ErrorPipe::check(bool done, std::string_view what) const {
  if (!done) fail(std::string(what) + ": " + strerror(errno));
}

void ErrorPipe::fail(std::string_view error) const {
  static_cast<void>(write(pipe_, error.data(), error.size()));
  if (pipe_ == STDERR_FILENO) static_cast<void>(write(pipe_, "\n", 1));
  _exit(127);
}

}  // namespace meseta::init
