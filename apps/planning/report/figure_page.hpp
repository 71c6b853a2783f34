// FigurePage is the answer of `meseta plan` or `meseta sweep` as one HTML file that needs no other.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace meseta::planning {

struct PageChart {
  enum class Kind : std::uint8_t { Lines, Bars };
  enum class Unit : std::uint8_t { Number, Fraction, Seconds };

  // `low` and `high` are its confidence interval: a band around a line, or whiskers on a bar.
  struct Point {
    std::optional<double> value;  // Without: a gap.
    std::optional<double> low;
    std::optional<double> high;
    bool misses_goals = false;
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

// How full each agent is before and after a change. It suits 5 agents and 5,000.
struct AgentPicture {
  enum class Fate : std::uint8_t { Stays, Goes, Comes };

  struct Agent {
    std::string name;
    std::string group;  // Such as its class. Agents of a group stand together.
    double before = 0;  // The used part of its fullest resource, from 0 to 1, like `after`.
    double after = 0;
    Fate fate = Fate::Stays;
    std::string note = {};  // Shown under the pointer, such as why it must stay.
  };

  std::string title;
  std::vector<Agent> agents;  // Empty: no picture.
  std::string noun = "agent";
};

// The page shows `answer`, then `doubts` and `assumptions`, the headlines, the pictures, `notes`
// and the tables. If there are `facts`, these and `summary` follow the answer, and the assumptions
// come last.
struct FigurePage {
  struct Headline {
    std::string label;
    std::string value;
    std::string note;
  };
  struct Fact {
    std::string label;
    std::string text;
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
  std::string answer = {};               // One sentence.
  std::vector<std::string> doubts = {};  // Why it can be wrong: a sentence, then a list.
  std::vector<std::string> assumptions = {};
  AgentPicture agents = {};
  std::vector<Fact> facts = {};
  Table summary = {};  // It has no rows if there is no summary.
};

std::string figure_page_html(const FigurePage& page);
// As page JSON, for pages that show more than figures.
std::string figure_page_json(const FigurePage& page);

}  // namespace meseta::planning
