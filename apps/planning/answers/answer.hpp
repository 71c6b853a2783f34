// Answer is the result of a question, from which its text, its JSON and its page are made.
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
    std::size_t left = 1;                        // Columns with words. Numbers follow.
    std::vector<std::vector<std::string>> rows;  // The first has the names of the columns.
    std::size_t left_out = 0;                    // Rows that only the JSON has.

    static constexpr std::size_t kRowsMax = 1000;
    // Calls `make` only if the row is shown.
    void add(const std::function<std::vector<std::string>()>& make);
  };

  std::string question;  // The name of the subcommand.
  std::string sentence;
  std::string certainty;  // Only its first word may be `Exact`. With losses, that is `Computed`.
  bool simulated = true;  // If not, it depends on no seed.
  std::vector<std::string> notes;  // The assumptions.
  std::vector<Table> tables;
  std::vector<FigurePage::Headline> headlines;
  std::vector<PageChart> charts;
  std::vector<PageChart> more_charts;
  ExitStatus status = Met;
  std::string title = {};  // The question in words. Empty: the usual one of the subcommand.
  AgentPicture agents = {};
  std::vector<ImportLoss> losses = {};  // Besides those of the scenario, such as of manifests.
  std::optional<std::vector<ImportLoss>> import_losses =
      {};                                // Those of the scenario that count. Without: all.
  std::uint64_t scheduler_seeds = 0;     // With which kube-scheduler has placed the tasks.
  std::vector<std::string> names = {};   // In its texts, besides those of the scenario.
  std::vector<std::string> doubts = {};  // The losses in words. render_answer() sets them.
  // What a reader needs to act on the sentence. Both stand before `certainty`, and can be empty.
  std::vector<FigurePage::Fact> facts = {};
  Table summary = {};
};

// The forms of an answer that its question asks for.
struct RenderedAnswer {
  std::string output;                 // For stdout: the text, or the JSON.
  std::optional<std::string> folder;  // Of `--out`. Without it, the next two are empty.
  std::string json;
  std::string page;
  ExitStatus status = Met;
};

// `figures` adds keys to the JSON object, other than `exact`, `errs` and `losses`.
[[nodiscard]] RenderedAnswer render_answer(const Question& question, Answer answer,
                                           const std::function<void(JsonWriter&)>& figures);

}  // namespace meseta::planning
