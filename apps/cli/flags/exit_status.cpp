#include "cli/flags/exit_status.hpp"

#include <cerrno>
#include <cstdio>
#include <cstring>

#include "cli/flags/addressed_namespace.hpp"
#include "services/printed_commands.hpp"

namespace meseta::cli {

void complain(const std::string& message) {
  std::fflush(stdout);
  std::fprintf(stderr, "meseta: %s\n",
               services::with_namespace_in_commands(message, addressed_namespace()).c_str());
}

int bad_input(const std::string& message) {
  complain(message);
  return BadInput;
}

int print_out(const std::string& text, int status) {
  const bool written = std::fwrite(text.data(), 1, text.size(), stdout) == text.size();
  if (written && std::fflush(stdout) == 0) return status;
  return bad_input(std::string("cannot write to stdout: ") + std::strerror(errno));
}

}  // namespace meseta::cli
