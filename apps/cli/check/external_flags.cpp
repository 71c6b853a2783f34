#include "cli/check/external_flags.hpp"

namespace meseta::cli {

std::vector<Flag> external_flags() {
  std::vector<Flag> flags{
      {.name = "speed",
       .value = "FACTOR",
       .help = "Simulated seconds per real second. Timeouts that wait for the framework still use "
               "real time.",
       .range = "1 to 1000",
       .standard = "the speed at which the scenario's duration passes in 10 seconds"},
      {.name = "settle",
       .value = std::string(kDuration),
       .help = "Real time that the framework has to recover after the faults have healed, and "
               "again after its stream is closed.",
       .range = "1s to 1h",
       .standard = "20s"},
      {.name = "start-timeout",
       .value = std::string(kDuration),
       .help = "Real time that the command has to subscribe, and then to launch its first task.",
       .range = "1s to 1h",
       .standard = "1m"},
      {.name = "zk",
       .value = "URL",
       .help = "ZooKeeper in which the masters announce themselves, as zk://HOST:PORT/PATH. {zk} "
               "in the command is replaced by a separate path below this URL for each seed.",
       .standard = "none"},
      {.name = "kill", .help = "Also kill the command with SIGKILL, and start it again."},
      {.name = "restart", .help = "Start the command again when it fails, as a supervisor does."},
      {.name = "repeat",
       .value = "N",
       .help = "Number of times to rerun a shrunk scenario. With 0, failures are not shrunk.",
       .range = "0 to 100",
       .standard = "5"},
  };
  for (Flag& flag : flags) flag.group = "With a command";
  return flags;
}

}  // namespace meseta::cli
