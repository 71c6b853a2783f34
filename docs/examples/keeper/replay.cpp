// This program is the simulator of `meseta` with the policy Keeper. It replays counterexamples.
#include <memory>

#include "cli/meseta.hpp"
#include "keeper.hpp"
#include "model/workload/custom_policies.hpp"

int main(int argc, char** argv) {
  meseta::add_policy("under-test", [] { return std::make_unique<Keeper>(); });
  return meseta::cli::run_meseta(argc, argv);
}
