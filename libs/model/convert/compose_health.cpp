#include "model/convert/compose_health.hpp"

#include "engine/base/number_text.hpp"
#include "model/convert/compose_table.hpp"
#include "text/shell_word.hpp"

namespace meseta::convert {

namespace {

// Copies `from` to the key `health.<key>` unless the value is 0, which Docker treats as not set.
void copy_unless_zero(const std::string& key, const ForeignValue& from, ServiceDraft& to) {
  if (from.peek() == "0" || parse_duration(from.peek()) == 0) return from.skip();
  to.copy("health." + key, from);
}

void copy_check_times(const ForeignValue& from, ServiceDraft& to) {
  copy_unless_zero("interval", from["interval"], to);
  copy_unless_zero("timeout", from["timeout"], to);
  copy_unless_zero("failures", from["retries"], to);
}

// Returns the value of the `health` key for a Compose `healthcheck.test`. The first of `words` must
// be CMD or CMD-SHELL.
YamlNode check_of_file(std::vector<std::string> words, const NewerKeys& newer) {
  const bool needs_shell = words.front() == "CMD-SHELL";
  words.erase(words.begin());
  YamlNode check = map_node({{"interval", "30s"}, {"timeout", "30s"}, {"failures", "3"}});
  if (!needs_shell && newer.are_supported()) {
    check.entries.insert(check.entries.begin(), {.key = "arguments", .value = list_node(words)});
    return check;
  }
  std::string line;
  for (const std::string& word : words)
    line += (line.empty() ? "" : " ") + (needs_shell ? word : shell_word(word));
  check.entries.insert(check.entries.begin(), {.key = "command", .value = text_node(line)});
  return check;
}

ComposeCheck convert_image_check(const ForeignValue& from, ServiceDraft& to,
                                 const NewerKeys& newer) {
  if (to.is_job() || (!newer.are_supported() && from.is_empty())) return ComposeCheck::None;
  if (!newer.set("health", map_node({{"image", "true"}}), from)) return ComposeCheck::None;
  copy_check_times(from, to);
  copy_unless_zero("grace", from["start_period"], to);
  copy_unless_zero("grace_interval", from["start_interval"], to);
  return ComposeCheck::FromImage;
}

}  // namespace

ComposeCheck convert_compose_health(const ForeignValue& service, ServiceDraft& to,
                                    const NewerKeys& newer) {
  const ForeignValue from = service["healthcheck"];
  std::vector<std::string> words = from["test"].texts();
  if (!from["test"].text().empty()) words = {"CMD-SHELL", from["test"].text()};
  if (is_switched_on(from["disable"]) || (!words.empty() && words.front() == "NONE")) {
    from.skip();
    if (newer.are_supported() && !to.is_job())
      to.set("health", map_node({{"disable", "true"}}), from);
    return ComposeCheck::None;
  }
  if (words.empty()) return convert_image_check(from, to, newer);
  if (words.size() < 2 || (words.front() != "CMD" && words.front() != "CMD-SHELL")) {
    from.reject("expected a test with CMD or CMD-SHELL");
    return ComposeCheck::None;
  }
  if (!to.set("health", check_of_file(words, newer), from)) return ComposeCheck::None;
  report(ComposeCase::CheckReplaces, from["test"]);
  copy_check_times(from, to);
  to.copy("health.grace", from["start_period"]);
  if (!from["start_interval"].text().empty())
    report(ComposeCase::CheckHasOneInterval, from["start_interval"]);
  return ComposeCheck::FromFile;
}

void convert_compose_restart(const ForeignValue& service, ServiceDraft& to,
                             const NewerKeys& newer) {
  const ForeignValue policy = service["deploy"]["restart_policy"];
  const ForeignValue when = first_given(policy["condition"], service["restart"]);
  const std::string word = when.text();
  const bool is_never = word == "no" || word == "none";
  to.copy("backoff", policy["delay"]);
  if (to.is_job()) {
    to.copy("retries", policy["max_attempts"]);
    if (!word.empty() && !is_never && !policy["max_attempts"].given())
      report(ComposeCase::JobIsNotRepeated, when);
    return;
  }
  if (const std::string most = policy["max_attempts"].text("0"); most != "0")
    report(ComposeCase::RestartsAfterFailure, policy["max_attempts"]);
  if (word == "always" || word == "unless-stopped" || word == "any") return;
  if (word.empty() && !newer.are_supported()) return;
  if (!word.empty() && !is_never && !word.starts_with("on-failure"))
    return when.reject("expected no, always, on-failure or unless-stopped");
  if (newer.set("restart", text_node("on_failure"), when) && !word.empty() && word != "on-failure")
    report(ComposeCase::RestartsAfterFailure, when);
}

}  // namespace meseta::convert
