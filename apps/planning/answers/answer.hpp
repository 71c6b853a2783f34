// Answer is the result of a `meseta plan` command. The text output, the JSON and the HTML page are
// all rendered from an Answer.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "planning/questions/question.hpp"
#include "planning/report/figure_page.hpp"
#include "text/exit_status.hpp"
#include "text/json_writer.hpp"

namespace meseta::planning {

struct Answer {
  struct Table {
    std::string title;
    // The number of leading columns that hold text. The remaining columns hold numbers.
    std::size_t left = 1;
    // The rows of the table. The first row holds the names of the columns.
    std::vector<std::vector<std::string>> rows;
    // The number of rows that were dropped because the table was full. Only the JSON has these
    // rows.
    std::size_t left_out = 0;

    static constexpr std::size_t kRowsMax = 1000;
    // Appends the row that `make` returns. If the table already has kRowsMax data rows, this only
    // increments `left_out` and does not call `make`.
    void add(const std::function<std::vector<std::string>()>& make);
  };

  std::string question;  // The name of the subcommand, such as `fit`.
  std::string sentence;
  // The text that says how certain the answer is. The word `Exact` may only appear as the first
  // word. If the answer has import losses, render_answer() replaces that word with `Computed`.
  std::string certainty;
  // True if the answer comes from simulations. If false, the JSON lists no seeds.
  bool simulated = true;
  std::vector<std::string> notes;  // The assumptions on which the answer rests.
  std::vector<Table> tables;
  std::vector<FigurePage::Headline> headlines;
  std::vector<PageChart> charts;
  std::vector<PageChart> more_charts;
  ExitStatus status = Met;
  // The question in plain words. If it is empty, the default title of the subcommand is used.
  std::string title = {};
  AgentPicture agents = {};
  // Import losses (properties of the real input that the model lacks) in addition to the scenario's
  // own, for example from Kubernetes manifests.
  std::vector<ImportLoss> losses = {};
  // The scenario's import losses that can affect this answer. Without a value, all of the
  // scenario's losses are reported.
  std::optional<std::vector<ImportLoss>> import_losses = {};
  // The number of seeds with which the simulated kube-scheduler placed the tasks, or 0 if it was
  // not used.
  std::uint64_t scheduler_seeds = 0;
  // The names that occur in the answer's texts but not in the scenario, such as workload names.
  // use_system_words() leaves these names unchanged.
  std::vector<std::string> names = {};
  // The warnings that describe the import losses to the user. render_answer() fills this list.
  std::vector<std::string> loss_warnings = {};
  // `facts` and `summary` hold the details that a reader needs to act on the answer. Both are
  // printed near the top, right after `sentence`, and both can be empty.
  std::vector<FigurePage::Fact> facts = {};
  Table summary = {};
};

// An answer in the output formats that the user has requested.
struct RenderedAnswer {
  // The content for standard output: the JSON with `--json`, and otherwise the text.
  std::string output;
  // The folder given with `--out`. Without a folder, `json` and `page` are empty.
  std::optional<std::string> folder;
  std::string json;
  std::string page;
  ExitStatus status = Met;
};

// Renders the answer in the output formats that `question` requests. The callback `figures` adds
// the command's own keys to the JSON object. It must not write the keys `exact`, `errs` or
// `losses`.
[[nodiscard]] RenderedAnswer render_answer(const Question& question, Answer answer,
                                           const std::function<void(JsonWriter&)>& figures);

}  // namespace meseta::planning
