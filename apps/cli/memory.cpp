// How the program allocates memory, if it is linked with jemalloc (MESETA_JEMALLOC).
//
// jemalloc reads its options once, before main(), and the size of pages cannot be changed later. So
// the options are chosen earlier still, by the name of the command. MALLOC_CONF overrides them.
//
// With all of them a free range of any size is split for a small request. Else the parts of each
// page that a master has shared would merge into a range that is not used again.
#include <algorithm>
#include <array>
#include <string_view>

namespace {

// A simulation reads and writes small records all over a gigabyte of memory. With small pages it
// would wait for page walks, so large pages are used. It needs freed memory again soon, so no
// memory is returned to the kernel. `check` runs thousands of small simulations in a row, which
// need the same records of up to 1 MiB again, so these stay in the thread's cache.
constexpr const char* kForSimulations =
    "thp:always,metadata_thp:auto,dirty_decay_ms:-1,muzzy_decay_ms:-1,lg_tcache_max:20,"
    "lg_extent_max_active_fit:64";

// A daemon waits most of the time. Each large page would cost 2 MiB for a few records, and each
// arena has pages of its own. Freed memory goes back to the kernel within five seconds. A thread
// does that, as an idle daemon makes no call to the allocator, and a busy one should not wait.
constexpr const char* kForDaemons =
    "thp:never,narenas:2,dirty_decay_ms:5000,muzzy_decay_ms:0,lg_extent_max_active_fit:64,"
    "background_thread:true,max_background_threads:1";

// The same without the thread: `up --detach` forks, and a child has no threads of its parent.
constexpr const char* kForClients =
    "thp:never,narenas:2,dirty_decay_ms:5000,muzzy_decay_ms:0,lg_extent_max_active_fit:64";

// `daemon` is the benchmark of daemons.
constexpr std::array<std::string_view, 8> kDaemons{
    "master",      "agent",       "local",  "mesos-master",
    "mesos-agent", "mesos-slave", "daemon", "mesos-init-wrapper"};
// The other commands that can wait for days.
constexpr std::array<std::string_view, 6> kClients{"up",  "listings", "execute",
                                                   "top", "events",   "logs"};

}  // namespace

// NOLINTNEXTLINE(readability-identifier-naming)
extern "C" const char* malloc_conf;
const char* malloc_conf = kForSimulations;

namespace {

// No library is initialised yet, so it must not allocate.
void choose_memory_options(int count, char** words, char** /*environment*/) {
  for (int at = 0; at < std::min(count, 2); ++at) {
    std::string_view name = words[at];
    name.remove_prefix(name.rfind('/') + 1);
    const auto is_among = [&](const auto& names) {
      return std::find(names.begin(), names.end(), name) != names.end();
    };
    if (is_among(kDaemons)) malloc_conf = kForDaemons;
    if (is_among(kClients)) malloc_conf = kForClients;
  }
}

// The loader calls these before the constructors of shared libraries, which allocate.
[[gnu::used, gnu::section(".preinit_array")]] const auto kBeforeLibraries = &choose_memory_options;

}  // namespace
