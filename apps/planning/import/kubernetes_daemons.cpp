// This file imports daemons, which are the pods of daemon sets and static pods. A daemon is not
// moved when its node is removed, but ends with the node.
#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include "model/components/scenario_rule_index.hpp"
#include "planning/import/kubernetes_admission.hpp"
#include "planning/import/kubernetes_groups.hpp"

namespace meseta::planning::kubernetes {

namespace {

struct Daemon {
  // The groups of running pods. The first group has the largest requests, and the most pods among
  // the groups with equal requests.
  std::vector<PodGroup*> versions;
  std::set<std::string_view> nodes;
  std::size_t waiting = 0;
};

Selector common_labels(const Daemon& daemon, const std::vector<SnapshotAgent>& agents) {
  std::optional<Labels> common;
  for (const SnapshotAgent& agent : agents) {
    if (!daemon.nodes.contains(agent.id)) continue;
    const Labels& own = agent.terms.labels;
    if (!common) common = own;
    std::erase_if(*common, [&](const placement::Label& label) {
      return label.name == "kubernetes.io/hostname" || label.name == placement::kKeptLabel ||
             std::find(own.begin(), own.end(), label) == own.end();
    });
  }
  Selector all;
  for (const placement::Label& label : common.value_or(Labels()))
    all.push_back(one_of(label.name, {label.value}));
  return all;
}

// Infers the node affinity of daemon sets, which their pods do not show. If a daemon runs on fewer
// nodes than its other rules allow, the labels that its nodes have in common are used as the
// affinity.
void infer_nodes(const std::vector<Daemon*>& daemons, const std::vector<SnapshotAgent>& agents) {
  placement::Layout layout;
  for (const SnapshotAgent& agent : agents) {
    layout.agents.push_back({agent.name, static_cast<std::uint32_t>(layout.classes.size())});
    layout.classes.push_back({.terms = agent.terms});
  }
  for (const Daemon* const daemon : daemons) {
    layout.kinds.insert(layout.kinds.end(), 2, daemon->versions.front()->shape.rules);
    layout.kinds.back().any_of = {common_labels(*daemon, agents)};
  }
  const placement::RuleIndex rule_index = rule_index_of(std::move(layout));
  for (std::uint32_t i = 0; i < daemons.size(); ++i) {
    const auto explains = [&](std::uint32_t kind) {
      std::size_t without = 0;
      for (std::uint32_t agent = 0; agent < agents.size(); ++agent) {
        if (!rule_index.static_violation(kind, agent) &&
            !daemons[i]->nodes.contains(agents[agent].id))
          ++without;
      }
      return without <= daemons[i]->waiting;
    };
    if (explains(2 * i)) continue;
    PodGroup& group = *daemons[i]->versions.front();
    if (explains(2 * i + 1)) {
      group.shape.rules.any_of = rule_index.layout().kinds[2 * i + 1].any_of;
    } else if (group.owner_kind == "Node") {
      group.shape.rules.constraints = {having(kUnmatchableLabel)};
      group.shape
          .losses["new nodes do not get static pods that run on only some of the identical nodes"] =
          Errs::Optimistic;
    } else {
      group.shape.losses
          ["the node affinity of daemon sets, which matters for new nodes, is unknown; add "
           "`daemonsets` to `kubectl get`"] = Errs::Pessimistic;
    }
  }
}

std::map<std::string, Daemon> find_daemons(std::vector<PodGroup>& groups) {
  std::map<std::string, Daemon> daemons;
  for (PodGroup& group : groups) {
    if (!is_one_of(group.owner_kind, {"DaemonSet", "Node"})) continue;
    Daemon& daemon = daemons[group.owner];
    group.shape.rules.every_agent = true;
    // This label keeps two daemons with equal rules distinct, so that a new agent gets a task for
    // each.
    group.shape.rules.labels.push_back({".daemon", group.owner});
    if (group.waits) {
      daemon.waiting += group.members.size();
      continue;
    }
    group.shape.rules.any_of.clear();
    if (group.owner_kind == "Node") group.shape.rules.tolerations = {placement::Toleration{}};
    for (const PodGroup::Member& member : group.members) daemon.nodes.insert(member.node);
    daemon.versions.push_back(&group);
    const auto rank = [](const PodGroup& one) {
      return std::tuple(one.needs.cpus, one.needs.mem, one.members.size());
    };
    if (rank(group) > rank(*daemon.versions.front())) {
      std::swap(daemon.versions.front(), daemon.versions.back());
    }
  }
  return daemons;
}

}  // namespace

DaemonSet read_daemon_set(Field set, const std::string& space) {
  const Field pod = set["spec"]["template"];
  const Field status = set["status"];
  DaemonSet daemon_set{.pod = read_template(pod, "DaemonSet", space, {})};
  const auto current = status["currentNumberScheduled"].integer().value_or(0);
  daemon_set.pods = std::max(current, status["desiredNumberScheduled"].integer().value_or(0));
  make_daemon(pod["spec"], daemon_set.pod.rules);
  daemon_set.pod.rules.name = space + "." + set["metadata"]["name"].scalar();
  return daemon_set;
}

void add_idle_daemons(std::vector<PodGroup>& groups, const DaemonSets& sets, const Facts& facts) {
  std::set<std::string> running;
  for (const PodGroup& group : groups) {
    if (group.owner_kind == "DaemonSet" && !group.waits) running.insert(group.owner);
  }
  Admission admission(facts);
  for (const auto& [name, set] : sets) {
    PodShape pod = set.pod;
    if (running.contains(name) || !admission.admit(pod).empty()) continue;
    pod.rules.replacement = scenario_text(pod.requests);
    if (pod.rules.replacement.empty()) continue;
    groups.push_back({.shape = std::move(pod), .owner_kind = "DaemonSet", .owner = name});
  }
}

void resolve_daemons(std::vector<PodGroup>& groups, const DaemonSets& sets, ClusterSnapshot& into) {
  std::map<std::string, Daemon> daemons = find_daemons(groups);
  for (const auto& [name, set] : sets) {
    const Daemon& daemon = daemons[name];
    const std::int64_t missing =
        set.pods - static_cast<std::int64_t>(daemon.nodes.size() + daemon.waiting);
    if (missing > 0) {
      into.add_loss("daemon sets report pods that are missing from the files", name,
                    {Errs::Optimistic, static_cast<std::uint64_t>(missing)});
    } else if (daemon.versions.empty() && daemon.waiting == 0) {
      into.add_remark(
          "left out daemon sets that run on no node and that either request nothing or are refused",
          name);
    }
  }
  std::vector<Daemon*> unexplained;
  std::vector<std::pair<PodGroup*, const PodGroup*>> equals;
  for (auto& [name, daemon] : daemons) {
    if (daemon.versions.empty() && daemon.waiting > 0) {
      into.add_loss("new nodes get no pod from daemon sets whose pods are all pending", name,
                    {Errs::Optimistic, daemon.waiting});
    }
    if (daemon.versions.empty()) continue;
    PodGroup* const usual = daemon.versions.front();
    // A new node gets only one pod of the daemon set, even if an update has left several versions
    // running. So only the first version may be placed on new nodes.
    for (PodGroup* const other : daemon.versions) {
      if (other->needs != usual->needs) {
        other->shape.losses
            ["the pods of a daemon set differ in their requests; new nodes get the largest"] =
            Errs::Either;
      }
      if (other->shape.rules != usual->shape.rules || other->needs != usual->needs) {
        other->shape.rules.constraints = {having(kUnmatchableLabel)};
      } else if (other != usual) {
        equals.emplace_back(other, usual);
      }
    }
    if (const auto set = sets.find(name); set != sets.end()) {
      usual->shape.rules.constraints = set->second.pod.rules.constraints;
      usual->shape.rules.any_of = set->second.pod.rules.any_of;
    } else if (daemon.nodes.size() < into.agents.size()) {
      unexplained.push_back(&daemon);
    }
  }
  if (!unexplained.empty()) infer_nodes(unexplained, into.agents);
  for (const auto& [other, usual] : equals) other->shape.rules = usual->shape.rules;
}

}  // namespace meseta::planning::kubernetes
