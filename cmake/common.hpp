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
#if !defined(__OPTIMIZE__) && !defined(_GLIBCXX_ASSERTIONS)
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

#ifdef MESETA_COMMON_TESTS
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>
#endif
