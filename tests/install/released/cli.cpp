// A program for 0.2.0, in which the code of checks, runs and texts had the namespace meseta::cli.
#include <string>
#include <vector>

#include "cli/check/check.hpp"
#include "cli/check/explain.hpp"
#include "cli/check/frames.hpp"
#include "cli/check/shrink.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/flags/help_text.hpp"
#include "cli/replay/history_diff.hpp"
#include "cli/run/known_backends.hpp"
#include "engine/resources/text_cursor.hpp"
#include "text/readable.hpp"
#include "text/shell_word.hpp"
#include "text/terminal.hpp"

std::string backend_name(const std::string& name) {
  const meseta::cli::Backend* const backend = meseta::cli::find_backend(name);
  return backend == nullptr ? meseta::quoted(name) : meseta::cli::shell_word(backend->name);
}

std::string wrapped_count(std::uint64_t tasks) {
  const meseta::cli::Terminal screen = meseta::cli::terminal();
  const meseta::cli::TextLayout layout{.width = screen.width};
  return meseta::cli::wrapped(meseta::cli::counted(tasks, "task"), layout);
}

meseta::cli::ExitStatus compare(const meseta::cli::DiffSide& a, const meseta::cli::DiffSide& b) {
  const meseta::Result<meseta::cli::HistoryDiff> diff = meseta::cli::history_diff(a, b, 100);
  if (!diff) return meseta::cli::ExitStatus::BadInput;
  return diff->same ? meseta::cli::Met : meseta::cli::Missed;
}

bool echo_turn() {
  const auto payload = meseta::cli::read_frame(0);
  meseta::cli::Turn turn;
  return payload && meseta::cli::decode_frame(*payload, turn) && meseta::cli::write_frame(1, turn);
}

namespace with_both_namespaces {

using namespace meseta;
using namespace meseta::cli;

int check(const Flags& flags) {
  const Result<CheckPlan> plan = plan_check(flags);
  if (!plan) return bad_input(plan.error().message);
  Campaign campaign(plan->campaign);
  if (!campaign.run()) return BadInput;
  cli::Verdict verdict = verdict_on(campaign, plan->campaign.request);
  verdict.failures = explain_failures(*plan, campaign);
  complain(counted(verdict.failures.size(), "failure"));
  return print_out(plan->json ? verdict_json(verdict) : verdict_text(verdict), Violated);
}

Command own_check() {
  set_external_check(check);
  return check_command();
}

Result<Shrunk> shrink_briefly(const Culprit& culprit) { return shrink(culprit, Worker::kTrialMax); }

int serve() { return cli::serve_trials(); }

}  // namespace with_both_namespaces
