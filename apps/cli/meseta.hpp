// run_meseta() is the entry point of the whole `meseta` program. A main() that defines its own
// policies registers them first and then calls run_meseta(). See
// model/workload/custom_policies.hpp.
#pragma once

namespace meseta::cli {

// Runs the subcommand that the arguments of main() name, and returns the exit status.
int run_meseta(int argc, char** argv);

}  // namespace meseta::cli
