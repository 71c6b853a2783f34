#include "planning/answers/answer.hpp"

#include <algorithm>
#include <map>
#include <string_view>

#include "model/results/loss_text.hpp"
#include "planning/answers/system_words.hpp"
#include "planning/questions/estimate.hpp"
#include "planning/report/figure_words.hpp"
#include "text/readable.hpp"
#include "text/table.hpp"
#include "text/wrapping.hpp"

namespace meseta::planning {

namespace {

constexpr std::size_t kPrintedRowsMax = 12;
constexpr std::string_view kExactWord = "Exact";

// Returns the answer's facts, followed by its certainty as the fact "Trust". Returns an empty list
// if the answer has no facts.
std::vector<FigurePage::Fact> facts_with_certainty(const Answer& answer) {
  std::vector<FigurePage::Fact> facts = answer.facts;
  if (!facts.empty()) facts.push_back({"Trust", answer.certainty});
  return facts;
}

std::string first_screen_text(const Answer& answer) {
  if (answer.facts.empty()) return wrapped(answer.certainty, {.width = 100});
  const std::vector<FigurePage::Fact> facts = facts_with_certainty(answer);
  std::size_t column = 0;
  for (const FigurePage::Fact& fact : facts) column = std::max(column, fact.label.size() + 2);
  std::string text;
  for (const FigurePage::Fact& fact : facts) {
    text += wrapped(fact.text, {.column = column, .width = 100})
                .replace(0, fact.label.size() + 1, fact.label + ":");
  }
  const Answer::Table& summary = answer.summary;
  if (summary.rows.empty()) return text;
  return text + "\n" + summary.title + "\n" + table(summary.rows, summary.left, 2);
}

std::string answer_text(const Answer& answer) {
  // The first line is not wrapped, so that a script can read the whole answer from that line.
  std::string text = answer.sentence + "\n\n" + first_screen_text(answer);
  for (const std::string& line : answer.loss_warnings)
    text += (&line == answer.loss_warnings.data() ? "\n" : "  - ") + line + "\n";
  for (const Answer::Table& one : answer.tables) {
    if (one.rows.size() < 2) continue;
    const auto shown = static_cast<std::ptrdiff_t>(std::min(one.rows.size(), kPrintedRowsMax + 1));
    text +=
        "\n" + one.title + "\n" + table({one.rows.begin(), one.rows.begin() + shown}, one.left, 2);
    const std::size_t more = one.rows.size() - static_cast<std::size_t>(shown) + one.left_out;
    if (more > 0) text += "  and " + counted(more, "more row") + "; --json lists them all\n";
  }
  if (!answer.notes.empty()) text += "\n";
  for (const std::string& note : answer.notes) text += wrapped(note, {.width = 100});
  return text;
}

std::string answer_json(const Question& question, const Answer& answer,
                        const std::function<void(JsonWriter&)>& figures) {
  std::string text;
  JsonWriter json(text);
  json.open_object();
  json.key("question").text(answer.question);
  json.key("scenario").text(question.plan.scenario.name);
  json.key("command").text(question.command);
  json.key("answer").text(answer.sentence);
  json.key("certainty").text(answer.certainty);
  json.key("exact").boolean(answer.certainty.starts_with(kExactWord));
  write_losses(json, loss_summaries(answer.losses));
  json.key("seeds").open_array(JsonWriter::Shape::Flat);
  for (std::uint64_t i = 0; answer.simulated && i < question.seeds.count(); ++i) {
    json.number(question.seeds.first + i);
  }
  json.close();
  if (answer.scheduler_seeds > 0) json.key("scheduler_seeds").number(answer.scheduler_seeds);
  figures(json);
  json.key("notes").open_array();
  for (const FigurePage::Fact& fact : answer.facts) json.text(fact.label + ": " + fact.text);
  for (const std::string& note : answer.notes) json.text(note);
  json.close();
  json.close();
  if (!text.ends_with('\n')) text += '\n';
  return text;
}

std::string question_in_words(const Answer& answer) {
  if (!answer.title.empty()) return answer.title;
  const std::map<std::string, std::string> titles{
      {"fit", "What fits into the cluster?"},       {"drain", "What happens without these agents?"},
      {"shrink", "Which agents can be removed?"},   {"buy", "What should we buy?"},
      {"compact", "How small can the cluster be?"}, {"size", "Which value meets the goals?"}};
  const auto found = titles.find(answer.question);
  return found == titles.end() ? answer.question : found->second;
}

std::vector<PageChart> charts_in_words(std::vector<PageChart> charts) {
  for (PageChart& chart : charts) {
    const std::string phrase = figure_phrase(chart.title);
    if (phrase == chart.title) continue;
    chart.title = chart.goal ? "Goal: the " + phrase : with_capital(phrase);
    for (PageChart::Series& series : chart.series) series.name = figure_phrase(series.name);
  }
  return charts;
}

std::string answer_page(const Question& question, const Answer& answer) {
  FigurePage page{.title = question.plan.scenario.name + ": " + answer.title,
                  .command = question.command,
                  .headlines = answer.headlines,
                  .charts = charts_in_words(answer.charts),
                  .more_charts = charts_in_words(answer.more_charts),
                  .answer = answer.sentence,
                  .caveats = answer.loss_warnings,
                  .assumptions = answer.notes,
                  .agents = answer.agents,
                  .facts = facts_with_certainty(answer),
                  .summary = {answer.summary.title, answer.summary.rows}};
  if (page.facts.empty()) page.assumptions.insert(page.assumptions.begin(), answer.certainty);
  for (const Answer::Table& one : answer.tables) {
    if (one.rows.size() < 2) continue;
    const std::string more = " (answer.json has " + counted(one.left_out, "more row") + ")";
    page.tables.push_back({one.title + (one.left_out > 0 ? more : ""), one.rows});
  }
  return figure_page_html(page);
}

}  // namespace

void Answer::Table::add(const std::function<std::vector<std::string>()>& make) {
  if (rows.size() > kRowsMax) {
    ++left_out;
  } else {
    rows.push_back(make());
  }
}

RenderedAnswer render_answer(const Question& question, Answer answer,
                             const std::function<void(JsonWriter&)>& figures) {
  answer.sentence = with_capital(answer.sentence);
  const Scenario& scenario = question.plan.scenario;
  const std::vector<ImportLoss>& lost =
      answer.import_losses ? *answer.import_losses : scenario.losses;
  answer.losses.insert(answer.losses.begin(), lost.begin(), lost.end());
  answer.sentence += caveat_suffix(loss_summaries(answer.losses));
  if (!answer.losses.empty() && answer.certainty.starts_with(kExactWord)) {
    answer.certainty.replace(0, kExactWord.size(), "Computed");
  }
  if (!scenario.imported_at.empty())
    answer.notes.push_back("The data are from " + scenario.imported_at + ".");
  // The JSON is rendered before use_system_words() changes `agent` to `node` and so on, so that
  // programs see the same terms for every imported system.
  const std::string json =
      question.json || question.out ? answer_json(question, answer, figures) : "";
  answer.title = question_in_words(answer);
  answer.loss_warnings = caveats_of(loss_summaries(answer.losses));
  use_system_words(scenario, answer);
  RenderedAnswer rendered{.output = question.json ? json : answer_text(answer),
                          .folder = question.out,
                          .status = answer.status};
  if (!question.out) return rendered;
  rendered.json = json;
  rendered.page = answer_page(question, answer);
  return rendered;
}

}  // namespace meseta::planning
