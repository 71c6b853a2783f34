// FigurePage is the answer of `meseta plan` or `meseta sweep` as one HTML file that needs no other.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace meseta::cli {

struct PageChart {
  enum class Kind : std::uint8_t { Lines, Bars };
  enum class Unit : std::uint8_t { Number, Fraction, Seconds };

  // `low` and `high` are its confidence interval: a band around a line, or whiskers on a bar.
  struct Point {
    std::optional<double> value;  // Without: a gap.
    std::optional<double> low;
    std::optional<double> high;
  };
  struct Series {
    std::string name;
    std::vector<Point> points;  // One for each step.
  };

  Kind kind = Kind::Lines;
  std::string title;
  Unit unit = Unit::Number;
  std::string steps_title;
  std::vector<std::string> steps;  // Along the horizontal axis.
  std::vector<double> positions;   // Of the steps of lines, increasing. Empty: at equal distances.
  std::vector<Series> series;
  std::optional<double> goal;  // A horizontal line.
};

struct FigurePage {
  struct Headline {
    std::string label;
    std::string value;
    std::string note;
  };
  struct Table {
    std::string title;
    std::vector<std::vector<std::string>> rows;  // The first has the names of the columns.
  };

  std::string title;
  std::string command;  // That made the page.
  std::vector<Headline> headlines;
  std::vector<std::string> notes;
  std::vector<PageChart> charts;
  std::vector<PageChart> more_charts;  // The reader chooses one at a time.
  std::vector<Table> tables;
};

std::string figure_page_html(const FigurePage& page);
// As page JSON, for pages that show more than figures.
std::string figure_page_json(const FigurePage& page);

}  // namespace meseta::cli
