// A program of the comparison is one simulator that runs Model. All have the same interface:
//
//     PROGRAM VARIANT MACHINES < TASK_FILE
//
// It prints one JSON object, with the keys that `meseta run --json` has for the same figures.
#pragma once

#include <charconv>
#include <cinttypes>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <string>
#include <string_view>

namespace meseta::bench {

[[noreturn]] inline void fail(const std::string& message) {
  std::fprintf(stderr, "%s\n", message.c_str());
  std::exit(2);
}

inline std::int64_t parse_number(std::string_view text, std::int64_t min, std::int64_t max) {
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(text.begin(), text.end(), number);
  if (error != std::errc{} || end != text.end() || number < min || number > max) {
    fail("'" + std::string(text) + "': expected a number from " + std::to_string(min) + " to " +
         std::to_string(max));
  }
  return number;
}

inline std::uint32_t parse_machines(std::string_view text) {
  return static_cast<std::uint32_t>(parse_number(text, 1, 1'000'000));
}

struct Totals {
  std::uint64_t tasks = 0;
  std::uint64_t events = 0;
  double wait = 0;  // The sum over all tasks does not fit into 64 bits.
  std::int64_t makespan = 0;

  friend bool operator==(const Totals&, const Totals&) = default;
};

// getrusage() would include the memory of the parent before exec.
inline std::uint64_t peak_rss_bytes() {
  std::ifstream status("/proc/self/status");
  std::uint64_t kilobytes = 0;
  for (std::string word; status >> word;) {
    if (word == "VmHWM:") status >> kilobytes;
  }
  return kilobytes * 1024;
}

inline void print_totals(const Totals& totals) {
  std::printf("{\"tasks\":{\"finished\":%" PRIu64 "},\"events\":%" PRIu64
              ",\"waiting_ms\":{\"mean\":%.6f},\"sim_seconds\":%.9f,\"peak_rss_bytes\":%" PRIu64
              "}\n",
              totals.tasks, totals.events, totals.wait / static_cast<double>(totals.tasks) / 1e6,
              static_cast<double>(totals.makespan) / 1e9, peak_rss_bytes());
  std::fflush(stdout);
}

}  // namespace meseta::bench
