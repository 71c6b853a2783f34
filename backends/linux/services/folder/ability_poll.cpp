#include "backends/linux/services/folder/ability_poll.hpp"

#include <utility>

#include "backends/linux/io/net/async_request.hpp"
#include "backends/linux/io/os/percent.hpp"
#include "backends/linux/services/common/ability_json.hpp"

namespace meseta {

namespace {

constexpr Duration kAbilityPollPause = seconds(1);
constexpr Duration kRefusedPollPause = minutes(1);
constexpr Duration kAbilityPollTimeout = seconds(3);
constexpr std::size_t kAbilityPageBytesMax = 64U << 20U;

}  // namespace

void AbilityPoll::set_leader(const std::string& leader) {
  const std::scoped_lock lock(mutex_);
  leader_ = leader;
  // Poll at once, because the first launches wait for the answer.
  reactor_.post([this] { poll(); });
}

void AbilityPoll::poll() {
  std::string leader;
  {
    const std::scoped_lock lock(mutex_);
    leader = leader_;
  }
  if (is_polling_ || leader.empty() || (leader == polled_ && reactor_.clock().now() < next_))
    return;
  is_polling_ = true;
  polled_ = leader;
  async_get(reactor_,
            {.address = leader,
             .target = "/abilities?revision=" + percent_encoded(revision_),
             .caller = caller_,
             .body_bytes_max = kAbilityPageBytesMax,
             .timeout = kAbilityPollTimeout},
            [this](const ErrorOr<HttpResponse>& answer) { read(answer); });
}

// Handles the master's answer. If the request has failed, the known abilities are discarded,
// because an outdated list would keep instances away from every agent that joins later.
void AbilityPoll::read(const ErrorOr<HttpResponse>& answer) {
  is_polling_ = false;
  const bool is_refused = answer && answer->status >= 400 && answer->status < 500;
  next_ = reactor_.clock().now() + (is_refused ? kRefusedPollPause : kAbilityPollPause);
  simdjson::dom::parser parser;
  Json page;
  if (!answer || answer->status != 200 ||
      parser.parse(answer->body).get(page) != simdjson::SUCCESS || !json_at(page, "revision")) {
    revision_.clear();
    if (std::exchange(abilities_, std::nullopt)) changed_(false);
    return;
  }
  const std::vector<services::QuotaLimit> limits = quota_limits_from(page);
  const bool has_other_quotas = std::exchange(quota_limits_, limits) != limits;
  if (has_list(page, "groups")) {
    revision_ = text_in(page, "revision");
    abilities_ = cluster_abilities_from(page);
    changed_(false);
  } else if (has_other_quotas) {
    changed_(true);
  }
}

}  // namespace meseta
