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

#ifndef MESETA_COMMON_ENGINE
#include <chrono>
#include <cmath>
#include <deque>
#include <functional>
#endif

#ifdef MESETA_COMMON_TESTS
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <filesystem>
#include <fstream>
#include <thread>
#endif
