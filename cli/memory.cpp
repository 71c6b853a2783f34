// How the program allocates memory, if it is linked with jemalloc (MESETA_JEMALLOC).
//
// A simulation reads and writes small records all over a gigabyte of memory. With small pages it
// would wait for page walks, so large pages are used. It needs freed memory again soon, so no
// memory is returned to the kernel. `check` runs thousands of small simulations in a row, which
// need the same records of up to 1 MiB again, so these stay in the thread's cache. A free range
// of any size is split for a small request. Else the parts of each page that a master has shared
// would merge into a range that is neither used again nor returned.

// Read by jemalloc before main. NOLINTNEXTLINE(readability-identifier-naming)
extern "C" const char* malloc_conf;
const char* malloc_conf =
    "thp:always,metadata_thp:auto,dirty_decay_ms:-1,muzzy_decay_ms:-1,lg_tcache_max:20,"
    "lg_extent_max_active_fit:64";
