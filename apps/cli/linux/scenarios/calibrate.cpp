#include "cli/linux/scenarios/calibrate.hpp"

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <numeric>
#include <string>
#include <vector>

#include "backends/linux/io/os/machine.hpp"
#include "cli/flags/exit_status.hpp"
#include "engine/base/try.hpp"
#include "planning/calibrate/calibration.hpp"
#include "planning/calibrate/cost_fit.hpp"
#include "planning/calibrate/profile_text.hpp"
#include "text/output_file.hpp"
#include "text/shell_word.hpp"
#include "text/terminal.hpp"

namespace meseta::cli {

namespace {

constexpr std::uint32_t kCalibrationAgentsMax = 15'000;
constexpr std::size_t kCalibrationSizesMax = 10;
constexpr std::uint32_t kCalibrationRoundsMax = 1'000;
constexpr const char* kCalibrationSizes = "1000,4000,8000";
constexpr const char* kCalibrationRounds = "20";
constexpr const char* kCalibrationFile = "meseta-costs.yaml";

volatile std::sig_atomic_t calibration_signal = 0;

Result<std::vector<std::uint32_t>> calibration_sizes(const std::string& text) {
  std::vector<std::uint32_t> sizes;
  for (std::size_t begin = 0; begin <= text.size();) {
    const std::size_t end = std::min(text.find(',', begin), text.size());
    std::string word = text.substr(begin, end - begin);
    word.erase(0, word.find_first_not_of(' '));
    const auto size =
        parse_number("--agents", word, planning::kCalibrationAgentsMin, kCalibrationAgentsMax);
    TRY(size);
    sizes.push_back(static_cast<std::uint32_t>(*size));
    begin = end + 1;
  }
  std::sort(sizes.begin(), sizes.end());
  sizes.erase(std::unique(sizes.begin(), sizes.end()), sizes.end());
  if (sizes.size() > kCalibrationSizesMax)
    return invalid_value("--agents", text, "at most 10 sizes");
  return sizes;
}

// Fails if the limit on open files is too low for the cluster sizes. This process holds the agent
// connections to all masters, and each master can use at most half of its file limit for
// connections.
Result<void> check_calibration_files(const std::vector<std::uint32_t>& sizes) {
  constexpr std::size_t kOtherFiles = 300;
  raise_file_limit();
  const std::size_t needed =
      kOtherFiles + std::max(std::accumulate(sizes.begin(), sizes.end(), 0U), 2 * sizes.back());
  if (file_limit() >= needed) return {};
  return refuse("--agents: these sizes need " + std::to_string(needed) +
                " open files, but the limit is " + std::to_string(file_limit()) +
                "; use fewer agents, or raise `ulimit -Hn`");
}

std::string calibration_method(const planning::CalibrationOptions& options) {
  std::string sizes;
  for (const std::uint32_t size : options.sizes) {
    sizes += (sizes.empty() ? "" : ",") + std::to_string(size);
  }
  return "meseta calibrate --agents " + sizes + " --rounds " + std::to_string(options.rounds) +
         ": processor time of the deciding thread for bursts of messages, protobuf, no TLS";
}

// Runs the measurement. On SIGINT, SIGTERM or SIGHUP it first stops the masters and removes their
// folders, and only then lets the signal end the process.
Result<planning::CostSamples> measure_until_signal(planning::CalibrationOptions options) {
  for (const int number : {SIGINT, SIGTERM, SIGHUP}) {
    const auto before = std::signal(number, [](int came) { calibration_signal = came; });
    if (before == SIG_IGN) std::signal(number, SIG_IGN);
  }
  options.interrupted = [] { return calibration_signal != 0; };
  const bool shown = terminal().err;
  options.round_ended = [shown, rounds = options.rounds](std::uint32_t round) {
    if (shown) std::fprintf(stderr, "\rround %u of %u", round, rounds);
  };
  auto samples = planning::measure_costs(options);
  if (shown) std::fputs("\r\033[K", stderr);
  if (calibration_signal != 0) {
    std::signal(calibration_signal, SIG_DFL);
    std::raise(calibration_signal);
  }
  return samples;
}

int calibrate(const Flags& flags) {
  const auto sizes = calibration_sizes(flags.get("agents").value_or(kCalibrationSizes));
  if (!sizes) return bad_input(sizes.error().message);
  const auto rounds = parse_number("--rounds", flags.get("rounds").value_or(kCalibrationRounds), 1,
                                   kCalibrationRoundsMax);
  if (!rounds) return bad_input(rounds.error().message);
  const std::string out = flags.get("out").value_or(kCalibrationFile);
  if (const auto fits = check_file("--out", out); !fits) return bad_input(fits.error().message);
  if (const auto fits = check_calibration_files(*sizes); !fits) {
    return bad_input(fits.error().message);
  }

  const planning::CalibrationOptions options{.sizes = *sizes,
                                             .rounds = static_cast<std::uint32_t>(*rounds)};
  const auto samples = measure_until_signal(options);
  if (!samples) return bad_input("cannot calibrate: " + samples.error().message);
  const CostProfile profile = planning::fit_costs(*samples);
  const planning::ProfileOrigin origin{.machine = planning::machine_description(),
                                       .method = calibration_method(options)};
  const int status = print_out(origin.machine + "\n\n" + planning::profile_table(profile), Met);
  const auto written = write_file(out, planning::profile_file(profile, origin));
  if (!written) return bad_input(written.error().message);
  return print_out(
      "\nUse it with: meseta run SCENARIO --set " + shell_word("costs.profile=" + out) + "\n",
      status);
}

}  // namespace

Command calibrate_command() {
  static const CommandLine kLine{
      .command = "calibrate",
      .summary = "Measure a master's CPU time per message, for scenarios.",
      .about =
          "Starts masters on 127.0.0.1, drives them with mock agents and frameworks, and writes a "
          "profile for the scenario key costs.profile. It takes about a minute.",
      .flags = {{.name = "agents",
                 .value = "N,...",
                 .help = "Cluster sizes to measure, at most 10.",
                 .range = "40 to 15000",
                 .standard = kCalibrationSizes},
                {.name = "rounds",
                 .value = "N",
                 .help = "Number of measurements of each message at each size.",
                 .range = "1 to 1000",
                 .standard = kCalibrationRounds},
                {.name = "out",
                 .value = "FILE",
                 .help = "File for the profile.",
                 .standard = kCalibrationFile}}};
  return {Purpose::Simulate, &kLine, calibrate};
}

}  // namespace meseta::cli
