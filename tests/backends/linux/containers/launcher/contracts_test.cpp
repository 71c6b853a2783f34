// Tests the daemons' ports with the contracts, which also apply to the simulator.
#include "tests/backends/linux/linux_bench.hpp"
#include "tests/contracts/clock_contract.hpp"
#include "tests/contracts/launcher_contract.hpp"
#include "tests/contracts/recovery_contract.hpp"
#include "tests/contracts/session_contract.hpp"
#include "tests/contracts/store_contract.hpp"

namespace meseta::contracts {
namespace {

INSTANTIATE_TYPED_TEST_SUITE_P(Linux, ClockContract, LinuxBench);
INSTANTIATE_TYPED_TEST_SUITE_P(Linux, SessionContract, LinuxBench);
INSTANTIATE_TYPED_TEST_SUITE_P(Linux, StoreContract, LinuxBench);
INSTANTIATE_TYPED_TEST_SUITE_P(Linux, LauncherContract, LinuxBench);
INSTANTIATE_TYPED_TEST_SUITE_P(Linux, RecoveryContract, LinuxBench);

}  // namespace
}  // namespace meseta::contracts
