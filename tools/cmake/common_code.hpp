// The precompiled header of the tests (MesetaPrecompile.cmake). These functions are no tests, and
// are never called. They only use templates that many tests use too, so that the compiler makes
// their code once instead of once for each program. Leaving one out only costs time.
#pragma once

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include "engine/agent/agent.hpp"
#include "engine/base/result.hpp"
#include "engine/event/bodies.hpp"
#include "engine/event/outbox.hpp"
#include "engine/master/master.hpp"
#include "model/scenario/scenario.hpp"
#include "tools/cmake/common.hpp"

namespace meseta::common_code {

template <class T>
void use_value(T& value) {
  T copy = value;
  T moved = std::move(copy);
  value = moved;
  value = std::move(moved);
}

template <class... T>
void use_values(T... values) {
  (use_value(values), ...);
}

template <class T>
void use_vector(T& value) {
  std::vector<T> values{value};
  values.push_back(value);
  values.push_back(T(value));
  use_value(values);
  for (const T& one : std::as_const(values)) values[0] = one;
  for (T& one : values) one = values.back();
  values.clear();
}

template <class T>
void use_comparison(const T& value) {
  EXPECT_EQ(value, T{});
  EXPECT_EQ(std::vector<T>{value}, std::vector<T>{});
}

template <class T>
void use_generator() {
  const T value = *rc::gen::arbitrary<T>();
  if constexpr (std::is_integral_v<T> && !std::is_same_v<T, bool>) {
    RC_ASSERT(*rc::gen::inRange<T>(0, 1) == value);
  }
}

template <class... T>
void use_records(std::variant<T...>& record) {
  ((record = T{}), ...);
  (static_cast<void>(Record(T{})), ...);
  static_cast<void>(digest_of(record) == digest_of(make_ref(record)));
}

template <class... T>
void use_events(Bodies& bodies, TypeList<T...>) {
  (static_cast<void>(bodies.make(T{})), ...);
  ([](const T& event) { static_cast<void>(T(event)); }(T{}), ...);
}

template <class... T>
void use_infos(T... infos) {
  use_values(infos...);
  (static_cast<void>(make_ref(infos)), ...);
}

inline void use_engine(Bodies& bodies, Record& record, Want& want, Resources& resources,
                       Result<Resources>& result, Result<void>& done) {
  use_events(bodies, EventTypes{});
  use_records(record);
  use_vector(record);
  use_vector(want);
  use_vector(resources);
  use_value(result);
  use_value(done);
  use_infos(FrameworkInfo{}, AgentInfo{}, TaskInfo{}, ExecutorInfo{}, Resources{});
  use_values(MasterOptions{}, Agent::Options{}, Scenario{});
  static_cast<void>(std::make_unique<Master>(MasterOptions{}));
  static_cast<void>(std::make_unique<Agent>(Agent::Options{}));
}

inline void use_libraries(std::string& text, Text& name, int number, std::uint32_t count,
                          std::uint64_t size, std::int64_t amount) {
  use_vector(text);
  use_vector(name);
  use_vector(number);
  use_vector(count);
  use_vector(size);
  use_vector(amount);
  use_comparison(text);
  use_comparison(number);
  use_comparison(count);
  use_comparison(size);
  EXPECT_EQ(text.empty(), name.empty());
  EXPECT_EQ(size, count);
  EXPECT_EQ(amount, number);
  EXPECT_THAT(text, testing::HasSubstr(""));
  EXPECT_THAT(text, testing::Not(testing::HasSubstr("")));
  EXPECT_THAT(text, testing::StartsWith(""));
  EXPECT_THAT(text, testing::MatchesRegex(""));
  EXPECT_THAT(std::vector{text}, testing::ElementsAre(""));
  EXPECT_THAT(std::vector{text}, testing::ElementsAre("", ""));
  EXPECT_THAT(std::vector{text}, testing::IsEmpty());
  std::sort(text.begin(), text.end());
  std::map<std::string, std::string> texts{{text, text}};
  texts[text] = texts.at(text);
  use_value(texts);
  std::set<std::string> names{text};
  names.insert(text);
  use_value(names);
  std::vector<std::string> list;
  std::sort(list.begin(), list.end());
  rc::detail::checkGTest([] {
    use_generator<bool>();
    use_generator<int>();
    use_generator<std::uint32_t>();
    use_generator<std::uint64_t>();
    use_generator<std::int64_t>();
    use_generator<std::string>();
    static_cast<void>(*rc::gen::container<std::vector<int>>(rc::gen::inRange(0, 1)));
    static_cast<void>(*rc::gen::container<std::vector<std::uint32_t>>(rc::gen::inRange(0U, 1U)));
  });
}

}  // namespace meseta::common_code
