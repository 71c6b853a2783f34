#include "backends/linux/io/os/signal_name.hpp"

#include <cctype>
#include <csignal>
#include <cstring>

namespace meseta {

namespace {

// Without `SIG`.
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
  if (name == "IO") return SIGIO;  // The C library calls it POLL.
  for (int number = 1; number <= SIGRTMAX; ++number) {
    if (names_signal(name, number)) return number;
  }
  return std::nullopt;
}

}  // namespace meseta
