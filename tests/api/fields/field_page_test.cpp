// The tables of docs/reference/fields.md are made from the field table. REWRITE=1 writes them.
#include <gtest/gtest.h>

#include <algorithm>
#include <cctype>
#include <cstdlib>
#include <fstream>
#include <sstream>
#include <utility>
#include <vector>

#include "api/fields/field_table.hpp"

namespace meseta::api::fields {
namespace {

std::string word_for(Outcome outcome) {
  constexpr std::array kWords{"",        "applied",   "passed on", "refused",
                              "warning", "no effect", "depends"};
  return kWords.at(static_cast<std::size_t>(outcome));
}

std::string cell_text(const Cell& cell) {
  if (cell.unless.empty()) return word_for(cell.outcome);
  return word_for(cell.otherwise) + " or " + word_for(cell.outcome);
}

std::string link_to(const Section& section) {
  std::string anchor(section.title);
  for (char& c : anchor) c = c == ' ' ? '-' : static_cast<char>(std::tolower(c));
  return "[" + std::string(section.title) + "](#" + anchor + ")";
}

std::string notes_of(const Row& row) {
  std::string notes = row.parts ? link_to(section_of(*row.parts)) : "";
  const auto add = [&](std::string_view note) {
    // The columns show which containerizer is needed.
    if (notes.find(note) != std::string::npos || note.starts_with("needs --containerizers")) return;
    notes.append(notes.empty() ? "" : "; ").append(note);
  };
  for (const Cell& cell : row.cells) add(cell.why);
  add(row.note);
  return notes;
}

// Names by the text that they share, in the order in which the texts first occur.
using SharedTexts = std::vector<std::pair<std::string, std::string>>;

void add_name(SharedTexts& groups, const std::string& text, const std::string& name) {
  const auto found = std::find_if(groups.begin(), groups.end(),
                                  [&](const auto& group) { return group.first == text; });
  if (found == groups.end()) {
    groups.emplace_back(text, name);
  } else {
    found->second.append(", ").append(name);
  }
}

std::string result_text(const Row& row) {
  constexpr std::array<const char*, kColumns> kNames{"mesos", "docker", "process", "module"};
  SharedTexts groups;
  for (std::size_t i = 0; i < kColumns; ++i) add_name(groups, cell_text(row.cells[i]), kNames[i]);
  if (groups.size() == 1) return groups.front().first;
  std::string text;
  for (const auto& [result, names] : groups)
    text.append(text.empty() ? "" : "; ").append(names).append(": ").append(result);
  return text;
}

std::string table_of(const Section& section) {
  SharedTexts groups;
  for (const Row& row : section.rows)
    add_name(groups, result_text(row) + " | " + notes_of(row), "`" + std::string(row.path) + "`");
  std::ostringstream text;
  text << "\n## " << section.title << "\n\n| fields of `" << section.message
       << "` | result | notes |\n|---|---|---|\n";
  for (const auto& [cells, names] : groups) text << "| " << names << " | " << cells << " |\n";
  return text.str();
}

TEST(FieldPage, ItHasTheTablesOfTheSource) {
  constexpr const char* kPage = "docs/reference/fields.md";
  std::ostringstream page;
  page << std::ifstream(kPage).rdbuf();
  std::string wanted = page.str().substr(0, page.str().find("\n## Task\n"));
  for (const Section& section : sections()) wanted += table_of(section);
  if (std::getenv("REWRITE") != nullptr) {
    EXPECT_TRUE(std::ofstream(kPage) << wanted);
  } else {
    EXPECT_TRUE(page.str() == wanted) << "run: REWRITE=1 ./dev test -R FieldPage";
  }
}

}  // namespace
}  // namespace meseta::api::fields
