// run_meseta: the whole program. A main() with policies of its own adds them first, and then calls
// it (see model/workload/custom_policies.hpp).
#pragma once

namespace meseta::cli {

// Takes main's arguments and returns the exit status.
int run_meseta(int argc, char** argv);

}  // namespace meseta::cli
