#include "model/scenario/fault_kinds.hpp"

#include <gtest/gtest.h>

#include <functional>
#include <map>
#include <set>
#include <string>

#include "model/scenario/fault_size.hpp"
#include "model/scenario/forms.hpp"
#include "tests/model/reader/generated_docs.hpp"

namespace meseta {
namespace {

std::string victims_in_words(const FaultKind& kind) {
  std::string words;
  const auto add = [&](FaultKind::Victims victim, const char* name) {
    if (kind.hits(victim)) words += (words.empty() ? "" : ", ") + std::string(name);
  };
  add(FaultKind::Masters, "masters");
  add(FaultKind::Agents, "agents");
  add(FaultKind::Frameworks, "frameworks");
  return words;
}

std::string size_in_words(const FaultKind& kind) {
  if (kind.unit == FaultKind::Unit::None) return "";
  return " `size`: " + print_fault_size(kind, kind.size_min) + " to " +
         print_fault_size(kind, kind.size_max) + ".";
}

std::string tables() {
  constexpr const char* kEnds[] = {" Takes no `for`.", "", " Needs `for`."};
  std::map<std::string, std::string, std::greater<>> rows;  // Kinds for all victims come first.
  for (const FaultKind& kind : fault_kinds()) {
    rows[victims_in_words(kind)] += "| `" + std::string(kind.name) + "` | " +
                                    std::string(kind.does) + size_in_words(kind) +
                                    kEnds[static_cast<std::size_t>(kind.heals)] + " |\n";
  }
  std::string text;
  for (const auto& [victims, table] : rows) {
    text += "\n## Faults of " + victims + "\n\n| kind | effect |\n|---|---|\n";
    text += table;
  }
  return text.substr(1);
}

TEST(FaultKinds, TheirTablesStandInTheDocs) {
  testing::expect_generated("docs/reference/faults.md", tables());
}

TEST(FaultKinds, AreFoundByTheirNamesAndNoTwoShareOne) {
  std::set<std::string_view> names;
  for (const FaultKind& kind : fault_kinds()) {
    EXPECT_EQ(find_fault_kind(kind.name), &kind);
    EXPECT_EQ(&fault_kind(kind.kind), &kind);
    EXPECT_TRUE(is_name(kind.name)) << kind.name;
    EXPECT_TRUE(names.insert(kind.name).second) << kind.name;
  }
  EXPECT_EQ(find_fault_kind("burn"), nullptr);
}

TEST(FaultKinds, SizesHaveBoundsAndAreReadAsWritten) {
  for (const FaultKind& kind : fault_kinds()) {
    if (kind.unit == FaultKind::Unit::None) {
      EXPECT_EQ(kind.size_max, 0) << kind.name;
      EXPECT_EQ(parse_fault_size(kind, "1"), std::nullopt);
      continue;
    }
    EXPECT_GT(kind.size_min, 0) << kind.name;
    EXPECT_LE(kind.size_min, kind.size_max) << kind.name;
    for (const std::int64_t size : {kind.size_min, kind.size_max}) {
      EXPECT_EQ(parse_fault_size(kind, print_fault_size(kind, size)), size) << kind.name;
    }
    EXPECT_EQ(parse_fault_size(kind, print_fault_size(kind, kind.size_min - 1)), std::nullopt);
    EXPECT_EQ(parse_fault_size(kind, print_fault_size(kind, kind.size_max + 1)), std::nullopt);
  }
}

}  // namespace
}  // namespace meseta
