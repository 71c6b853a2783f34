#include "backends/linux/io/os/signal_name.hpp"

#include <cctype>
#include <csignal>
#include <cstring>

namespace meseta {

namespace {

// Returns true if `name`, given in upper case and without the `SIG` prefix, denotes the signal
// `number`.
bool names_signal(const std::string& name, int number) {
  if (name == std::to_string(number)) return true;
  if (const char* const usual = sigabbrev_np(number)) return name == usual;
  const auto from = [](const std::string& end, const char* sign, int distance) {
    return distance == 0 ? end : end + sign + std::to_string(distance);
  };
  return name == from("RTMIN", "+", number - SIGRTMIN) ||
         name == from("RTMAX", "-", SIGRTMAX - number);
}

}  // namespace

std::optional<int> signal_named(std::string name) {
  for (char& letter : name)
    letter = static_cast<char>(std::toupper(static_cast<unsigned char>(letter)));
  if (name.starts_with("SIG")) name.erase(0, 3);
  // SIGIO is a special case, because the C library knows it only by the name POLL.
  if (name == "IO") return SIGIO;
  for (int number = 1; number <= SIGRTMAX; ++number) {
    if (names_signal(name, number)) return number;
  }
  return std::nullopt;
}

}  // namespace meseta
