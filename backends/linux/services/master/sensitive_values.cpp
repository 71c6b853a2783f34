#include "backends/linux/services/master/sensitive_values.hpp"

#include <algorithm>

namespace meseta {

namespace {

bool has_sensitive_parts(const services::Stack& stack) {
  return std::ranges::any_of(stack.services,
                             [](const auto& one) { return !one.task.sensitive.names.empty(); });
}

}  // namespace

std::string unmark_without_key(KeyAgreement agreement, services::Stack& stack) {
  if (!has_sensitive_parts(stack)) return "";
  if (agreement.problem.empty()) {
    const auto key = agreement.key.read_or_create();
    if (key) return "";
    agreement.problem = key.error().message;
  }
  for (services::ServiceSpec& spec : stack.services) spec.task.sensitive.names.clear();
  return "secrets: warning: new values from env files and other sensitive values are stored as "
         "plain text, including in backups: " +
         agreement.problem + "; give all masters the same --secrets-key, and deploy again\n";
}

std::string note_on_backups(const services::Stack& stack, const services::State& before) {
  const auto was_sensitive = [](const services::Service& one) {
    return !one.target.task.sensitive.names.empty();
  };
  if (!has_sensitive_parts(stack) || std::ranges::any_of(before.services, was_sensitive)) return "";
  const bool was_plain = std::ranges::any_of(stack.services, [&](const auto& one) {
    return !one.task.sensitive.names.empty() && before.find(one.name) != nullptr;
  });
  const std::string note =
      "secrets: values from env files and other sensitive values are stored encrypted; from now "
      "on, restoring a backup requires the masters' key, so keep a copy of secrets.key";
  if (!was_plain) return note + "\n";
  return note +
         "; earlier backups and files on masters and agents may still contain the unencrypted "
         "values, so change old passwords\n";
}

}  // namespace meseta
