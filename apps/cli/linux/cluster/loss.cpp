#include "cli/linux/cluster/loss.hpp"

#include <algorithm>

#include "text/screen.hpp"

namespace meseta::cli {

namespace {

constexpr std::size_t kListedLossesMax = 50;

std::string notice_of(const Loss& loss, bool can_stop) {
  std::vector<std::string> items = loss.data;
  if (can_stop) items.insert(items.end(), loss.other_items.begin(), loss.other_items.end());
  std::string text;
  const auto add = [&](const std::string& line) {
    if (!line.empty()) text += (text.empty() ? "" : "\n") + without_controls(line);
  };
  if (!items.empty()) add("this " + loss.consequence + ":");
  for (std::size_t i = 0; i < std::min(items.size(), kListedLossesMax); ++i) add("  " + items[i]);
  if (items.size() > kListedLossesMax)
    add("  and " + std::to_string(items.size() - kListedLossesMax) + " more");
  if (!loss.incomplete_reason.empty())
    add("cannot tell which data this affects: " + loss.incomplete_reason);
  if (loss.data.empty()) return text;
  if (can_stop) add(loss.alternative);
  add(loss.recovery_advice);
  return text;
}

}  // namespace

GuardAnswer answer_to(const Loss& loss, Effect effect, Consent consent) {
  const bool needs_yes = effect == Effect::Destroys || !loss.missing_flag.empty();
  const bool loses = needs_yes || !loss.data.empty() || !loss.other_items.empty() ||
                     !loss.incomplete_reason.empty();
  if (!loses || consent.has_yes_flag || (!consent.at_terminal && !needs_yes))
    return {.kind = GuardAnswer::Kind::Proceed, .notice = notice_of(loss, false)};
  if (consent.at_terminal)
    return {GuardAnswer::Kind::Ask, notice_of(loss, true), loss.action + "?"};
  const std::string flags = loss.missing_flag.empty() ? "--yes" : loss.missing_flag + " or --yes";
  return {GuardAnswer::Kind::Refuse, notice_of(loss, true),
          loss.action + "? Nothing was changed; to confirm, add " + flags};
}

}  // namespace meseta::cli
