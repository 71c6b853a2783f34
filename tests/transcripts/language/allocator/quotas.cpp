#include "tests/transcripts/language/allocator/allocator_subject.hpp"
#include "tests/transcripts/language/forms.hpp"
#include "tests/transcripts/language/quota_words.hpp"

namespace meseta::transcript {

namespace {

// A limit of 0 is a limit, too.
std::string amount_of_limits(const Limits& limits) {
  std::vector<std::string> parts;
  limits.for_each([&](const ResourceName& name, Quantity most) {
    parts.push_back(std::string(name.view()) + ":" + to_string(most));
  });
  return parts.empty() ? "any" : join(parts, ";");
}

}  // namespace

void AllocatorSubject::quota(Words& words) {
  const std::vector<QuotaConfig> configs = read_quotas(words);
  const bool forced = words.flag("force");
  words.finish();
  const auto done = allocator_->set_quotas(configs, forced, now_);
  if (!done) say("refused: " + done.error().message);
}

void AllocatorSubject::quotas(Words& words) {
  words.finish();
  Quotas quotas = allocator_->quotas();  // A copy, in which roles can be held.
  std::vector<Text> roles;
  quotas.for_each([&](const Text& role, const Quota&) { roles.push_back(role); });
  for (const Text& role : roles) {
    say(role.str() + " consumed " + transcript::amount(quotas.consumed(role)) + ", need " +
        transcript::amount(quotas.need(role)) + ", room " +
        amount_of_limits(quotas.room(quotas.hold(role))));
  }
  say("owed " + transcript::amount(quotas.owed()));
}

}  // namespace meseta::transcript
