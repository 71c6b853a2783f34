#include "planning/import/kubernetes_webhook.hpp"

#include <algorithm>

#include "planning/import/kubernetes_fact_labels.hpp"

namespace meseta::planning::kubernetes {

namespace {

// The configuration's name is shortened to this length, because the text of a loss may have at most
// 255 bytes.
constexpr std::size_t kWebhookNameBytesMax = 200;

bool is_for_new_pods(Field rule) {
  const auto lists = [&](const char* key, std::initializer_list<std::string_view> wanted) {
    return std::ranges::any_of(rule[key].items(),
                               [&](Field one) { return is_one_of(one.text(), wanted); });
  };
  return lists("operations", {"CREATE", "*"}) && lists("apiGroups", {"", "*"}) &&
         lists("resources", {"pods", "pods/*", "*", "*/*"}) && rule["scope"].text() != "Cluster";
}

}  // namespace

std::vector<Labels> Webhook::read(Field configuration) {
  std::vector<Labels> facts;
  for (const Field hook : configuration["webhooks"].items()) {
    if (std::ranges::none_of(hook["rules"].items(), is_for_new_pods)) continue;
    Labels& fact = facts.emplace_back();
    if (const Field some = hook["namespaceSelector"])
      encode_selector(read_label_selector(some), ".namespaces:", fact);
    if (const Field some = hook["objectSelector"])
      encode_selector(read_label_selector(some), ".pods:", fact);
  }
  return facts;
}

Webhook::Webhook(const std::string& configuration, const Labels& fact)
    : loss(kWebhookLoss + configuration.substr(0, kWebhookNameBytesMax)),
      namespaces(decode_selector(fact, ".namespaces:")),
      pods(decode_selector(fact, ".pods:")) {}

bool is_harmless_webhook(const std::string& configuration,
                         const std::vector<SnapshotAgent>& nodes) {
  // This webhook adds requests for network interfaces and addresses. Nodes have these resources
  // only if that feature is enabled, so the webhook is harmless if no node has them.
  if (configuration == "vpc-resource-mutating-webhook") {
    return std::ranges::none_of(nodes, [](const SnapshotAgent& node) {
      return std::ranges::any_of(node.total.others, [](const auto& one) {
        return one.first.starts_with("vpc.amazonaws.com/");
      });
    });
  }
  // The first webhook adds only environment variables and a token, and the other two add only
  // readiness gates.
  return is_one_of(configuration, {"pod-identity-webhook", "aws-load-balancer-webhook",
                                   "pod-ready.config.common-webhooks.networking.gke.io"});
}

}  // namespace meseta::planning::kubernetes
