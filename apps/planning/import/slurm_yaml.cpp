#include "planning/import/slurm_yaml.hpp"

#include <type_traits>

#include "engine/base/number_text.hpp"
#include "planning/import/rules_yaml.hpp"
#include "text/numbers.hpp"
#include "text/page_values.hpp"

namespace meseta::planning {

namespace {

std::string slurm_limits_yaml(const std::string& field, const SlurmLimits& limits) {
  std::vector<std::string> entries;
  SlurmLimits::visit_fields(limits, [&](const char* name, std::optional<std::int64_t> most) {
    if (most) entries.push_back(name + (": " + std::to_string(*most)));
  });
  return entries.empty() ? "" : ", " + field + ": {" + join_texts(entries, ", ") + "}";
}

// Returns an association as a YAML map, without the closing brace.
std::string association_yaml(const SlurmAssociation& one) {
  std::string text = "{name: " + yaml_word(one.name);
  if (!one.user && !one.parent.empty()) text += ", parent: " + yaml_word(one.parent);
  text +=
      one.shares_of_parent ? ", shares_of_parent: true" : ", shares: " + std::to_string(one.shares);
  if (one.usage > 0) text += ", usage: " + std::to_string(one.usage);
  if (one.jobs_max) text += ", jobs_max: " + std::to_string(*one.jobs_max);
  return text + slurm_limits_yaml("limits", one.limits);
}

std::string slurm_accounts_yaml(const std::vector<SlurmAssociation>& all) {
  std::string text = all.empty() ? "" : "  accounts:\n";
  for (std::size_t i = 0; i < all.size(); ++i) {
    const bool user_follows = i + 1 < all.size() && all[i + 1].user;
    if (all[i].user) {
      text += "        " + association_yaml(all[i]) + (user_follows ? "},\n" : "}]}\n");
    } else {
      text += "    - " + association_yaml(all[i]) + (user_follows ? ", users: [\n" : "}\n");
    }
  }
  return text;
}

}  // namespace

std::string slurm_yaml(const SlurmPolicy& policy) {
  std::string text =
      "\ndetail: placement\n\n# To change a limit: --set "
      "slurm.accounts.NAME.limits.cpus=N\nslurm:\n";
  SlurmPolicy::visit_fields(policy, [&]<class T>(const std::string& name, const T& value) {
    if constexpr (std::is_same_v<T, Duration>) {
      text += "  " + name + ": " + print_duration(value.ns) + "\n";
    } else if constexpr (std::is_same_v<T, bool>) {
      text += "  " + name + (value ? ": true\n" : ": false\n");
    } else if constexpr (std::is_integral_v<T>) {
      text += "  " + name + ": " + std::to_string(value) + "\n";
    }
  });
  text += slurm_accounts_yaml(policy.associations);
  if (!policy.qos.empty()) text += "  qos:\n";
  for (const SlurmQos& one : policy.qos) {
    text += "    - {name: " + yaml_word(one.name) + ", priority: " + std::to_string(one.priority);
    if (one.usage_factor_milli != 1000)
      text += ", usage_factor: " + decimal(one.usage_factor_milli, 3);
    if (one.over_partition) text += ", over_partition: true";
    text += slurm_limits_yaml("limits", one.limits) + slurm_limits_yaml("per_user", one.per_user) +
            slurm_limits_yaml("per_account", one.per_account) + "}\n";
  }
  if (!policy.partitions.empty()) text += "  partitions:\n";
  for (const SlurmPolicy::Partition& one : policy.partitions) {
    text += "    - {name: " + yaml_word(one.name) + ", tier: " + std::to_string(one.tier) +
            ", priority: " + std::to_string(one.priority) +
            (one.qos.empty() ? "" : ", qos: " + yaml_word(one.qos)) + "}\n";
  }
  if (!policy.reservations.empty()) text += "  reservations:\n";
  for (SlurmPolicy::Reservation one : policy.reservations) {
    for (std::string& node : one.nodes) node = yaml_word(node);
    text += "    - {name: " + yaml_word(one.name) + ", from: " + print_duration(one.from.ns) +
            ", to: " + print_duration(one.to.ns) +
            (one.nodes.empty() ? "" : ", nodes: [" + join_texts(one.nodes, ", ") + "]") + "}\n";
  }
  return text;
}

std::string accounting_fields(const JobAccounting& job) {
  std::string text;
  for (const Text* const name :
       {&job.account, &job.user, &job.qos, &job.partition, &job.reservation}) {
    text.append(name->view()) += ',';
  }
  return text + std::to_string(job.nodes) + "," + (job.billing ? std::to_string(*job.billing) : "");
}

}  // namespace meseta::planning
