// This file configures the memory allocator if the program is linked with jemalloc
// (MESETA_JEMALLOC).
//
// jemalloc reads its options once, before main(), and the page size cannot be changed later. So the
// options are chosen even earlier, from the name of the program or subcommand. The environment
// variable MALLOC_CONF overrides these options.
//
// Every set of options has `lg_extent_max_active_fit:64`, which lets jemalloc split a free range of
// any size to serve a small request. Without it, the freed parts of each large HTTP response of a
// master would merge into a range that is too large to be reused, and the master would keep
// growing.
#include <algorithm>
#include <array>
#include <string_view>

namespace {

// The jemalloc options for simulations. A simulation reads and writes small records all over a
// gigabyte of memory. With small pages it would wait for page table walks, so huge pages are used.
// A simulation soon needs freed memory again, so no memory is returned to the kernel. `meseta
// check` runs thousands of small simulations in a row, and each allocates the same records of up to
// 1 MiB, so blocks up to that size stay in the thread's cache.
constexpr const char* kSimulationMallocConf =
    "thp:always,metadata_thp:auto,dirty_decay_ms:-1,muzzy_decay_ms:-1,lg_tcache_max:20,"
    "lg_extent_max_active_fit:64";

// The jemalloc options for daemons, which are idle most of the time. Huge pages are off, because
// each would cost 2 MiB for a few records. There are only two arenas, because each arena has its
// own pages. Freed memory is returned to the kernel within five seconds. A background thread
// returns it, because an idle daemon never calls the allocator, and a busy daemon should not have
// to wait.
constexpr const char* kDaemonMallocConf =
    "thp:never,narenas:2,dirty_decay_ms:5000,muzzy_decay_ms:0,lg_extent_max_active_fit:64,"
    "background_thread:true,max_background_threads:1";

// The jemalloc options for long-running client commands. They equal kDaemonMallocConf, except that
// there is no background thread: `up --detach` forks, and a child process does not inherit threads.
constexpr const char* kClientMallocConf =
    "thp:never,narenas:2,dirty_decay_ms:5000,muzzy_decay_ms:0,lg_extent_max_active_fit:64";

// The names of the programs and subcommands that use kDaemonMallocConf. `daemon` is the name of the
// benchmark for daemons.
constexpr std::array<std::string_view, 8> kDaemons{
    "master",      "agent",       "local",  "mesos-master",
    "mesos-agent", "mesos-slave", "daemon", "mesos-init-wrapper"};
// The subcommands that use kClientMallocConf. They are not daemons, but they can run and wait for
// days.
constexpr std::array<std::string_view, 6> kClients{"up",  "listings", "execute",
                                                   "top", "events",   "logs"};

}  // namespace

// NOLINTNEXTLINE(readability-identifier-naming)
extern "C" const char* malloc_conf;
const char* malloc_conf = kSimulationMallocConf;

namespace {

// Sets malloc_conf according to the program's name and its first argument. This runs before any
// library is initialized, so it must not allocate memory.
void choose_memory_options(int count, char** words, char** /*environment*/) {
  for (int at = 0; at < std::min(count, 2); ++at) {
    std::string_view name = words[at];
    name.remove_prefix(name.rfind('/') + 1);
    const auto is_among = [&](const auto& names) {
      return std::find(names.begin(), names.end(), name) != names.end();
    };
    if (is_among(kDaemons)) malloc_conf = kDaemonMallocConf;
    if (is_among(kClients)) malloc_conf = kClientMallocConf;
  }
}

// The dynamic loader calls the functions in .preinit_array before the constructors of shared
// libraries, which already allocate memory.
[[gnu::used, gnu::section(".preinit_array")]] const auto kPreinitHook = &choose_memory_options;

}  // namespace
