// The tables of docs/reference/fields.md are made from the field table. REWRITE=1 writes them.
#include <gtest/gtest.h>

#include <algorithm>
#include <cctype>
#include <cstdlib>
#include <fstream>
#include <sstream>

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

std::string table_of(const Section& section) {
  const bool alike = std::all_of(section.rows.begin(), section.rows.end(), [](const Row& row) {
    return std::all_of(row.cells.begin(), row.cells.end(), [&](const Cell& cell) {
      return cell_text(cell) == cell_text(row.cells.front());
    });
  });
  std::ostringstream text;
  text << "\n## " << section.title << "\n\n| field of `" << section.message << "` | "
       << (alike ? "all | notes |\n|---|---|---|\n"
                 : "mesos | docker | process | module | notes |\n|---|---|---|---|---|---|\n");
  for (const Row& row : section.rows) {
    text << "| `" << row.path << "` | ";
    for (std::size_t i = 0; i < (alike ? 1 : kColumns); ++i)
      text << cell_text(row.cells[i]) << " | ";
    text << notes_of(row) << " |\n";
  }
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
