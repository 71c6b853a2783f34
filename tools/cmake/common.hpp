// common.hpp is the list of precompiled headers; see MesetaPrecompile.cmake.
#pragma once

#include <algorithm>
#include <boost/container/small_vector.hpp>
#include <charconv>
#include <cstdint>
#include <map>
#include <memory>
#include <numeric>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/base/lookup.hpp"
#include "engine/event/event.hpp"
#include "engine/event/outbox.hpp"

// Cold units call the optimised code of engine/base/string_code.cpp instead of making their own.
#ifndef _GLIBCXX_ASSERTIONS
extern template class std::basic_string<char>;
extern template class std::vector<std::string>;
#endif

#ifndef MESETA_COMMON_EVENTS
#include <chrono>
#include <cmath>
#include <deque>
#include <filesystem>
#include <fstream>
#include <functional>
#include <thread>
#endif

#if defined(MESETA_COMMON_NODES) || defined(MESETA_COMMON_TESTS)
#include "engine/agent/agent.hpp"
#include "engine/loop/dispatcher.hpp"
#include "engine/loop/loop.hpp"
#include "engine/master/master.hpp"
#include "engine/scheduler/driver.hpp"
#endif

// Many of the units that have the nodes include these too.
#ifdef MESETA_COMMON_NODES
#include <condition_variable>
#include <mutex>

#include "engine/event/history.hpp"
#include "model/components/scenario_components.hpp"
#include "model/results/summary.hpp"
#include "model/results/usage.hpp"
#include "modules/containers.hpp"
#include "modules/hook.hpp"
#include "placement/rule_index.hpp"
#include "services/change.hpp"
#include "services/state.hpp"
#include "text/json_writer.hpp"
#endif

#ifdef MESETA_COMMON_LINUX
#include <boost/algorithm/string/join.hpp>
#include <future>

#include "backends/linux/accounts/accounts.hpp"
#include "backends/linux/containers/launcher/host_launcher.hpp"
#include "backends/linux/daemon/pages/daemon_pages.hpp"
#include "backends/linux/daemon/process/daemon_options.hpp"
#include "backends/linux/io/net/http_client.hpp"
#include "backends/linux/io/net/http_server.hpp"
#include "services/status.hpp"
#include "text/page_values.hpp"
#endif

#ifdef MESETA_COMMON_TESTS
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>
#endif
