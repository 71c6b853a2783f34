#include "backends/linux/services/master/listing_clients.hpp"

namespace meseta {

namespace {

constexpr std::size_t kListingClientsMax = 256;
constexpr Duration kListingPoll = seconds(1);
constexpr Duration kListingsReview = milliseconds(200);

}  // namespace

void ListingClients::renew(const ServicesCaller& caller, const std::string& space,
                           const std::string& body, const std::shared_ptr<HttpExchange>& exchange) {
  const auto claim = read_listing_claim(body);
  if (!claim) return exchange->answer(refused(400, claim.error().message));
  const auto found = cluster_.views().find(space);
  if (found == cluster_.views().end()) return exchange->answer(unknown_namespace(space));
  const NamespaceView& view = *found->second;
  if (auto no = caller.refusal(space, view.principal)) return exchange->answer(*std::move(no));
  if (!view.intact) {
    return exchange->answer(
        namespaces_unavailable("the state of '" + space + "' is incomplete; see `meseta ps`"));
  }
  Group& group = groups_[space];
  group.owner = view.principal;
  if (group.clients.size() == kListingClientsMax && !group.clients.contains(claim->client)) {
    return exchange->answer(namespaces_unavailable("too many listing clients; the maximum is " +
                                                   std::to_string(kListingClientsMax)));
  }
  const Client before =
      std::exchange(group.clients[claim->client], {*claim, reactor_.clock().now(), exchange});
  if (before.waiting) before.waiting->answer(addresses_answer(view, before.claim.seen));
  review();
}

void ListingClients::review() {
  for (auto group = groups_.begin(); group != groups_.end();) {
    group = review(group->first, group->second) ? std::next(group) : groups_.erase(group);
  }
  if (groups_.empty() || std::exchange(reviewing_, true)) return;
  reactor_.after(kListingsReview, [this] {
    reviewing_ = false;
    review();
  });
}

bool ListingClients::review(const std::string& space, Group& group) {
  const auto found = cluster_.views().find(space);
  const NamespaceView* const view = found == cluster_.views().end() ? nullptr : found->second.get();
  const bool gone = view == nullptr || !view->intact || view->principal != group.owner;
  const Time now = reactor_.clock().now();
  for (auto& [name, client] : group.clients) {
    if (!client.waiting) continue;
    if (gone) {
      client.waiting->answer(cluster_.ready() ? unknown_namespace(space)
                                              : namespaces_unavailable());
    } else if (client.claim.seen != view->addresses_revision ||
               now - client.last_seen >= kListingPoll) {
      std::exchange(client.waiting, nullptr)->answer(addresses_answer(*view, client.claim.seen));
    }
  }
  std::erase_if(group.clients, [&](const auto& one) {
    return gone || now - one.second.last_seen >= kListingClientsWait;
  });
  ListingProgress progress;
  for (const auto& [name, client] : group.clients) {
    if (!std::exchange(progress.has_clients, true)) progress.applied = client.claim.applied;
    if (progress.applied != client.claim.applied) progress.applied.clear();
    if (!client.claim.problem.empty()) progress.problem = name + ": " + client.claim.problem;
  }
  if (std::exchange(group.reported, progress) != progress && cluster_.ready()) {
    cluster_.set_listings(space, progress);
  }
  return !group.clients.empty();
}

}  // namespace meseta
