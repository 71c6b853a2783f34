// FigurePage presents the answer of `meseta plan` or `meseta sweep` as one self-contained HTML
// file.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace meseta::planning {

struct PageChart {
  enum class Kind : std::uint8_t { Lines, Bars };
  enum class Unit : std::uint8_t { Number, Fraction, Seconds };

  // One data point. `low` and `high` are the ends of its confidence interval, which is drawn as a
  // band around a line or as whiskers on a bar.
  struct Point {
    // The value of the point. A point without a value leaves a gap in the chart.
    std::optional<double> value;
    std::optional<double> low;
    std::optional<double> high;
    bool misses_goals = false;
  };
  struct Series {
    std::string name;
    std::vector<Point> points;  // One point for each entry of PageChart::steps.
  };

  Kind kind = Kind::Lines;
  std::string title;
  Unit unit = Unit::Number;
  std::string steps_title;
  std::vector<std::string> steps;  // The labels along the horizontal axis.
  // For a line chart, the horizontal position of each entry of `steps`, in increasing order. If the
  // list is empty, the entries are evenly spaced.
  std::vector<double> positions;
  std::vector<Series> series;
  std::optional<double> goal;  // The limit that a goal sets, which is drawn as a horizontal line.
};

// AgentPicture shows how full each agent is before and after a change. The picture is readable for
// 5 agents as well as for 5,000.
struct AgentPicture {
  enum class Change : std::uint8_t { Kept, Removed, Added };

  struct Agent {
    std::string name;
    // The name of the agent's group, such as its class. Agents of one group are drawn together.
    std::string group;
    // `before` and `after` are the utilization of the agent's most used resource, from 0 to 1.
    double before = 0;
    double after = 0;
    Change change = Change::Kept;
    std::string note = {};  // A tooltip for the agent, such as the reason why it must stay.
  };

  std::string title;
  std::vector<Agent> agents;  // The agents to draw. If the list is empty, the page has no picture.
  std::string noun = "agent";
};

// The content of a page. The page shows `answer`, `caveats`, `assumptions`, the headlines, the
// charts and pictures, `notes` and the tables, in this order. If `facts` is not empty, `facts` and
// `summary` follow the answer, and the assumptions move to the end.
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
    // The rows of the table. The first row holds the names of the columns.
    std::vector<std::vector<std::string>> rows;
  };

  std::string title;
  std::string command;  // The command line that produced the page.
  std::vector<Headline> headlines;
  std::vector<std::string> notes;
  std::vector<PageChart> charts;
  // Additional charts, of which the reader selects one at a time.
  std::vector<PageChart> more_charts;
  std::vector<Table> tables;
  std::string answer = {};  // The answer in one sentence.
  // The reasons why the answer can be wrong. The first entry is an introductory sentence, and the
  // other entries form a list.
  std::vector<std::string> caveats = {};
  std::vector<std::string> assumptions = {};
  AgentPicture agents = {};
  std::vector<Fact> facts = {};
  // A short table that follows the facts. It has no rows if the page has no summary.
  Table summary = {};
};

std::string figure_page_html(const FigurePage& page);
// Returns the page's content as JSON, for use in pages that also have other content.
std::string figure_page_json(const FigurePage& page);

}  // namespace meseta::planning
