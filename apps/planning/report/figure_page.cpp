#include "planning/report/figure_page.hpp"

#include <array>
#include <cmath>

#include "planning/report/document.hpp"
#include "planning/report/page_json.hpp"

namespace meseta::planning {
namespace {

std::string figure_texts_json(const std::vector<std::string>& texts) {
  return page_json::list(texts, page_json::text);
}

std::string figure_series_json(const PageChart::Series& series) {
  const auto column = [&](std::optional<double> PageChart::Point::*field) {
    return page_json::list(series.points, [&](const PageChart::Point& point) {
      return page_json::number(point.*field);
    });
  };
  return page_json::object(
      {{"name", page_json::text(series.name)},
       {"values", column(&PageChart::Point::value)},
       {"lows", column(&PageChart::Point::low)},
       {"highs", column(&PageChart::Point::high)},
       {"misses", page_json::list(series.points, [](const PageChart::Point& point) {
          return std::string(point.misses_goals ? "1" : "0");
        })}});
}

std::string figure_chart_json(const PageChart& chart) {
  constexpr std::array kUnits{"number", "fraction", "seconds"};
  return page_json::object(
      {{"kind", page_json::text(chart.kind == PageChart::Kind::Lines ? "lines" : "bars")},
       {"title", page_json::text(chart.title)},
       {"unit", page_json::text(kUnits.at(static_cast<std::size_t>(chart.unit)))},
       {"stepsTitle", page_json::text(chart.steps_title)},
       {"steps", figure_texts_json(chart.steps)},
       {"positions", page_json::list(chart.positions, page_json::number)},
       {"series", page_json::list(chart.series, figure_series_json)},
       {"goal", page_json::number(chart.goal)}});
}

std::string figure_headline_json(const FigurePage::Headline& headline) {
  return page_json::object({{"label", page_json::text(headline.label)},
                            {"value", page_json::text(headline.value)},
                            {"note", page_json::text(headline.note)}});
}

std::string figure_fact_json(const FigurePage::Fact& fact) {
  return page_json::object(
      {{"label", page_json::text(fact.label)}, {"text", page_json::text(fact.text)}});
}

std::string figure_table_json(const FigurePage::Table& table) {
  return page_json::object({{"title", page_json::text(table.title)},
                            {"rows", page_json::list(table.rows, figure_texts_json)}});
}

std::string pictured_agent_json(const AgentPicture::Agent& agent) {
  constexpr std::array kFates{"stays", "goes", "comes"};
  const auto part = [](double used) { return page_json::number(std::round(1000 * used) / 1000); };
  return page_json::object(
      {{"name", page_json::text(agent.name)},
       {"group", page_json::text(agent.group)},
       {"before", part(agent.before)},
       {"after", part(agent.after)},
       {"fate", page_json::text(kFates.at(static_cast<std::size_t>(agent.change)))},
       {"note", page_json::text(agent.note)}});
}

}  // namespace

std::string figure_page_json(const FigurePage& page) {
  return page_json::object({{"title", page_json::text(page.title)},
                            {"command", page_json::text(page.command)},
                            {"answer", page_json::text(page.answer)},
                            {"facts", page_json::list(page.facts, figure_fact_json)},
                            {"summary", figure_table_json(page.summary)},
                            {"doubts", figure_texts_json(page.caveats)},
                            {"assumptions", figure_texts_json(page.assumptions)},
                            {"agentsTitle", page_json::text(page.agents.title)},
                            {"agentsNoun", page_json::text(page.agents.noun)},
                            {"agents", page_json::list(page.agents.agents, pictured_agent_json)},
                            {"headlines", page_json::list(page.headlines, figure_headline_json)},
                            {"notes", figure_texts_json(page.notes)},
                            {"charts", page_json::list(page.charts, figure_chart_json)},
                            {"moreCharts", page_json::list(page.more_charts, figure_chart_json)},
                            {"tables", page_json::list(page.tables, figure_table_json)}});
}

std::string figure_page_html(const FigurePage& page) {
  return html_document(
      page_json::object({{"kind", page_json::text("figures")}, {"page", figure_page_json(page)}}),
      TimeCharts::No);
}

}  // namespace meseta::planning
