#include "planning/import/snapshot_names.hpp"

#include <algorithm>
#include <cctype>
#include <map>
#include <numeric>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "engine/resources/attributes.hpp"
#include "engine/resources/role.hpp"
#include "model/scenario/forms.hpp"
#include "model/workload/agent_classes.hpp"
#include "placement/control_plane.hpp"
#include "placement/matcher.hpp"
#include "planning/import/agent_conditions.hpp"
#include "planning/import/kubernetes_webhook.hpp"
#include "planning/import/renamed_properties.hpp"
#include "planning/import/service_labels.hpp"
#include "planning/import/single_labels.hpp"
#include "text/page_values.hpp"

namespace meseta::planning {

namespace {

struct NameForm {
  const char* kind;  // The prefix of anonymous names. It also replaces an empty name.
  // The characters that are allowed besides ASCII letters and digits, except at the start of a
  // name.
  std::string_view punctuation = "_.-";
  std::size_t size_max = 63;
};

constexpr NameForm kAgentForm{"agent", "_.-", 255};
constexpr NameForm kFrameworkForm{"framework"};
constexpr NameForm kTaskForm{"task", "_.-", 200};
constexpr NameForm kRoleForm{"role", "_.-@+", 120};
constexpr NameForm kDomainForm{"domain"};
constexpr NameForm kModelForm{"model"};
constexpr NameForm kAttributeForm{"attribute", "_.-/", 255};
constexpr NameForm kValueForm{"value", "_.-/:,+=@ ", 255};
constexpr NameForm kLabelForm{"label"};
constexpr NameForm kRulesForm{"rules"};
constexpr NameForm kBudgetForm{"budget", "_.-/", 200};
constexpr NameForm kTypeForm{"type", "_.-", 32};
constexpr NameForm kResourceForm{"resource", "_.-/", 128};

// Returns true for a label key that is the same in all clusters. Such keys are not anonymized,
// because rules and manifests rely on them.
bool is_standard_key(const std::string& key) {
  if (key.starts_with('.'))
    return key.find_first_not_of("abcdefghijklmnopqrstuvwxyz", 1) == std::string::npos;
  return key.empty() || key == placement::kCordonTaint || key == "kubernetes.io/hostname" ||
         key == "kubernetes.io/arch" || key == "topology.kubernetes.io/zone" ||
         key == "topology.kubernetes.io/region" || key == "hostname" || key == "domain" ||
         key == "region" || key == "zone" || placement::marks_control_plane(key);
}

bool is_plain_byte(char c) {
  return static_cast<unsigned char>(c) < 128 && std::isalnum(static_cast<unsigned char>(c)) != 0;
}

// Returns `name` made valid for `form`. Each run of invalid bytes inside the name becomes one `-`.
std::string valid_name(const std::string& name, const NameForm& form) {
  std::string valid;
  bool gap = false;
  for (const char c : name) {
    if (!is_plain_byte(c) &&
        (valid.empty() || form.punctuation.find(c) == std::string_view::npos)) {
      gap = !valid.empty();
      continue;
    }
    if (std::exchange(gap, false)) valid += '-';
    valid += c;
  }
  valid.resize(std::min(valid.size(), form.size_max));
  while (valid.ends_with(' ')) valid.pop_back();
  return valid.empty() ? form.kind : valid;
}

std::string numbered_name(const NameForm& form, std::size_t index, std::size_t count) {
  const std::string digits = std::to_string(index + 1);
  return std::string(form.kind) + "-" +
         std::string(std::to_string(count).size() - digits.size(), '0') + digits;
}

// Returns true if the attribute value is a valid range list or set. Such a value is kept, although
// it has brackets.
bool is_typed_value(const std::string& value) {
  if (value.empty() || value.size() > kValueForm.size_max) return false;
  const auto fits = [](char c) {
    return is_plain_byte(c) || std::string_view("[]{}_.-, ").find(c) != std::string_view::npos;
  };
  return (value[0] == '[' || value[0] == '{') && std::all_of(value.begin(), value.end(), fits) &&
         parse_attributes("a:" + value).has_value();
}

class SnapshotRenamer {
 public:
  SnapshotRenamer(ClusterSnapshot& snapshot, bool anonymous)
      : snapshot_(snapshot), anonymous_(anonymous) {}

  void run() {
    for (const std::string& name : properties_in(snapshot_.rules)) properties_[name] = name;
    const auto before = properties_.empty() ? std::vector<SnapshotAgent>() : snapshot_.agents;
    rename_agents();
    rename_frameworks();
    rename_roles();
    if (snapshot_.system == SourceSystem::Slurm) rename_accounting();
    rename_domains();
    rename_attributes();
    rename_models();
    rename_types();
    rename_resources();
    if (anonymous_) hide_labels();
    if (anonymous_) hide_webhooks();
    follow_renamed_properties(snapshot_, before, properties_, anonymous_);
    rename_rules();
  }

 private:
  using Table = std::map<std::string, std::string>;

  // Returns a valid and unique name for each entry of `names`, which may contain duplicates. If
  // `numbered` is true, the new names are anonymous.
  std::vector<std::string> unique_names(const std::vector<std::string>& names, const NameForm& form,
                                        bool numbered) {
    std::vector<std::string> unique(names.size());
    if (numbered) {
      std::vector<std::size_t> order(names.size());
      std::iota(order.begin(), order.end(), 0);
      std::stable_sort(order.begin(), order.end(),
                       [&](auto a, auto b) { return names[a] < names[b]; });
      for (std::size_t i = 0; i < order.size(); ++i)
        unique[order[i]] = numbered_name(form, i, order.size());
      return unique;
    }
    // The names in use, each with the last number that was appended to it to make a duplicate
    // unique.
    std::unordered_map<std::string, std::size_t> taken;
    for (std::size_t i = 0; i < names.size(); ++i) {
      const bool valid = names[i] == valid_name(names[i], form) ||
                         (&form == &kValueForm && is_typed_value(names[i]));
      if (valid && taken.emplace(names[i], 1).second) unique[i] = names[i];
    }
    for (std::size_t i = 0; i < names.size(); ++i) {
      if (!unique[i].empty()) continue;
      const std::string base = unique[i] = valid_name(names[i], form);
      while (!taken.emplace(unique[i], 1).second) {
        const std::string number = "-" + std::to_string(++taken[base]);
        unique[i] = base.substr(0, form.size_max - number.size()) + number;
      }
      if (!names[i].empty() && &form != &kRulesForm)
        snapshot_.add_remark("changed names that are invalid or not unique", names[i]);
    }
    return unique;
  }

  // Sets the value of each key in `table` to the key's new name.
  void fill(Table& table, const NameForm& form, bool numbered) {
    std::vector<std::string> names;
    for (const auto& [name, unset] : table) names.push_back(name);
    std::vector<std::string> new_names = unique_names(names, form, numbered);
    std::size_t next = 0;
    for (auto& [name, fresh] : table) fresh = std::move(new_names[next++]);
  }

  template <class Value, class Rename>
  static void rename_keys(std::map<std::string, Value>& map, const Rename& rename) {
    std::map<std::string, Value> renamed;
    for (auto& [key, value] : map) renamed.emplace(rename(key), std::move(value));
    map = std::move(renamed);
  }

  void rename_agents() {
    std::vector<std::string> names;
    for (const SnapshotAgent& agent : snapshot_.agents) names.push_back(agent.name);
    names = unique_names(names, kAgentForm, anonymous_);
    std::unordered_map<std::string, std::string> by_id;
    for (std::size_t i = 0; i < names.size(); ++i) {
      SnapshotAgent& agent = snapshot_.agents[i];
      by_id[agent.id] = names[i];
      agent.id = agent.name = names[i];
    }
    for (auto& [key, framework] : snapshot_.frameworks) {
      for (SnapshotTask& task : framework.tasks) {
        if (!task.agent.empty()) task.agent = by_id[task.agent];
      }
    }
    if (!snapshot_.slurm) return;
    // A reservation that covers all nodes gets an empty node list, so that it also covers the nodes
    // that a planning question adds.
    for (SlurmPolicy::Reservation& one : std::exchange(snapshot_.slurm->reservations, {})) {
      for (std::string& node : one.nodes) node = by_id[node];
      std::erase(one.nodes, "");
      if (one.nodes.empty()) continue;
      if (one.nodes.size() == names.size()) one.nodes.clear();
      snapshot_.slurm->reservations.push_back(std::move(one));
    }
  }

  // Renames one accounting field, such as the user, in all past jobs. `uses` points to the names of
  // the same kind in the Slurm policy, which are renamed consistently.
  void rename_in_jobs(const NameForm& form, Text JobAccounting::*field,
                      const std::vector<std::string*>& uses) {
    std::vector<Text*> of_jobs;
    for (auto& [key, framework] : snapshot_.frameworks) {
      for (SnapshotTask& task : framework.tasks) {
        if (task.past) of_jobs.push_back(&(task.past->accounting.*field));
      }
    }
    Table table;
    for (const Text* const name : of_jobs) table[name->str()];
    for (const std::string* const name : uses) table[*name];
    table.erase("");
    fill(table, form, anonymous_);
    for (Text* const name : of_jobs) *name = Text(table[name->str()]);
    for (std::string* const name : uses) *name = table[*name];
  }

  void rename_accounting() {
    std::map<std::string, std::vector<std::string*>> uses;
    if (snapshot_.slurm) {
      for (SlurmAssociation& one : snapshot_.slurm->associations) {
        uses[one.user ? "user" : "account"].push_back(&one.name);
        uses["account"].push_back(&one.parent);
      }
      for (SlurmQos& one : snapshot_.slurm->qos) uses["qos"].push_back(&one.name);
      for (auto& one : snapshot_.slurm->partitions) {
        uses["partition"].push_back(&one.name);
        uses["qos"].push_back(&one.qos);
      }
      for (auto& one : snapshot_.slurm->reservations) uses["reservation"].push_back(&one.name);
    }
    for (const auto& [kind, field] : {std::pair{"account", &JobAccounting::account},
                                      {"user", &JobAccounting::user},
                                      {"qos", &JobAccounting::qos},
                                      {"partition", &JobAccounting::partition},
                                      {"reservation", &JobAccounting::reservation}}) {
      rename_in_jobs({kind}, field, uses[kind]);
    }
  }

  void rename_frameworks() {
    std::vector<std::string> names;
    std::size_t tasks = 0;
    for (const auto& [key, framework] : snapshot_.frameworks) {
      names.push_back(framework.name);
      tasks += framework.tasks.size();
    }
    names = unique_names(names, kFrameworkForm, anonymous_);
    std::size_t next = 0;
    std::size_t next_task = 0;
    for (auto& [key, framework] : snapshot_.frameworks) {
      framework.name = names[next++];
      for (SnapshotTask& task : framework.tasks) {
        task.name = anonymous_ ? numbered_name(kTaskForm, next_task++, tasks)
                               : valid_name(task.name, kTaskForm);
      }
    }
  }

  // Splits a path at its slashes into at most eight levels. Any deeper levels stay in the last
  // part.
  static std::vector<std::string> levels_of(std::string_view path) {
    std::vector<std::string> levels;
    for (std::size_t slash = path.find('/');
         slash != std::string_view::npos && levels.size() + 1 < kDomainPartsMax;
         slash = path.find('/')) {
      levels.emplace_back(path.substr(0, slash));
      path.remove_prefix(slash + 1);
    }
    levels.emplace_back(path);
    return levels;
  }

  template <class Rename>
  void each_role(const Rename& rename) {
    for (SnapshotAgent& agent : snapshot_.agents) rename_keys(agent.reserved, rename);
    for (auto& [key, framework] : snapshot_.frameworks) framework.role = rename(framework.role);
    rename_keys(snapshot_.weights, rename);
    rename_keys(snapshot_.quotas, rename);
    for (auto& [text, loss] : snapshot_.losses) {
      for (const std::string& role : std::exchange(loss.scope.roles, {}))
        loss.scope.roles.insert(rename(role));
    }
  }

  // Renames each level of a role's path separately, so that the role hierarchy is preserved.
  void rename_roles() {
    Table table;
    each_role([&](const std::string& role) {
      if (role == kEverybody) return role;
      for (const std::string& level : levels_of(role)) table[level];
      return role;
    });
    fill(table, kRoleForm, anonymous_);
    if (snapshot_.system == SourceSystem::Kubernetes) {
      // Keep `default`, which is the namespace of a new task without a role.
      table["default"] = "default";
      namespaces_ = table;
    }
    each_role([&](const std::string& role) {
      if (role == kEverybody) return role;
      std::string new_role;
      for (const std::string& level : levels_of(role))
        new_role += (new_role.empty() ? "" : "/") + table[level];
      return new_role;
    });
  }

  void rename_domains() {
    Table table;
    for (SnapshotAgent& agent : snapshot_.agents) {
      std::string path;
      for (const std::string& level : agent.domain) path += (path.empty() ? "" : "/") + level;
      agent.domain = path.empty() ? std::vector<std::string>() : levels_of(path);
      for (const std::string& level : agent.domain) table[level];
    }
    fill(table, kDomainForm, anonymous_);
    for (SnapshotAgent& agent : snapshot_.agents) {
      for (std::string& level : agent.domain) level = table[level];
    }
  }

  void rename_attributes() {
    Table names;
    Table values;
    for (SnapshotAgent& agent : snapshot_.agents) {
      if (!agent.gpu_model.empty())
        agent.attributes.erase(std::string(AgentClasses::kModelAttribute));
      for (auto& [name, value] : agent.attributes) {
        if (value.empty()) value = "true";  // A label can be empty, but an attribute cannot.
        names[name];
        values[value];
      }
    }
    for (const auto& [name, fresh] : properties_) {
      if (is_attribute(name)) names[name];
    }
    fill(names, kAttributeForm, anonymous_);
    fill(values, kValueForm, anonymous_);
    for (SnapshotAgent& agent : snapshot_.agents) {
      for (auto& [name, value] : agent.attributes) value = values[value];
      rename_keys(agent.attributes, [&](const std::string& name) { return names[name]; });
    }
    for (auto& [name, fresh] : properties_) {
      if (is_attribute(name)) fresh = names[name];
    }
  }

  [[nodiscard]] bool is_attribute(const std::string& property) const {
    if (snapshot_.system == SourceSystem::Kubernetes || property == "hostname") return false;
    const bool of_domain = property == "domain" || property == "region" || property == "zone";
    return std::ranges::none_of(snapshot_.agents, [&](const SnapshotAgent& agent) {
      return of_domain ? !agent.domain.empty()
                       : !agent.gpu_model.empty() && property == AgentClasses::kModelAttribute;
    });
  }

  template <class Key, class Value>
  void each_label(const Key& key, const Value& value) {
    const auto of_labels = [&](std::vector<placement::Label>& labels) {
      for (placement::Label& label : labels) {
        // The values of these two labels are well-known words.
        if (label.name == placement::kKeptLabel || label.name == kOrderLabel) continue;
        key(label.name);
        value(label.value);
      }
    };
    const auto of_tasks = [&](auto& rule) {
      for (placement::Condition& condition : rule.tasks) {
        key(condition.property);
        if (condition.kind == placement::Condition::Kind::Exists) continue;
        std::vector<std::string> values;
        for (const std::string_view one : placement::values_of(condition))
          value(values.emplace_back(one));
        condition.text = join_texts(values, ",");
      }
    };
    for (SnapshotAgent& agent : snapshot_.agents) {
      of_labels(agent.terms.labels);
      for (placement::Taint& taint : agent.terms.taints) {
        key(taint.key);
        value(taint.value);
      }
    }
    for (placement::Rules& set : snapshot_.rules) {
      of_labels(set.labels);
      each_place_rule(set, of_tasks);
      for (placement::Toleration& toleration : set.tolerations) {
        key(toleration.key);
        if (toleration.value) value(*toleration.value);
      }
    }
    for (placement::Budget& budget : snapshot_.budgets) of_tasks(budget);
    if (snapshot_.system != SourceSystem::Kubernetes) return;
    for (auto& [name, fresh] : properties_) key(fresh);
  }

  void hide_labels() {
    Table addresses;
    for (placement::Rules& set : snapshot_.rules) {
      // Drop the Kubernetes facts. Manifests find a fact by its real name, which must not appear.
      if (std::ranges::any_of(set.labels, [](const auto& one) { return one.name == ".kind"; }))
        set = {};
      for (placement::HostPort& port : set.host_ports) {
        if (port.address.empty()) continue;
        const std::size_t next = addresses.size() + 1;
        const std::string address =
            "10.0." + std::to_string(next / 256) + "." + std::to_string(next % 256);
        port.address = addresses.try_emplace(port.address, address).first->second;
      }
    }
    Table keys;
    Table values;
    each_label([&](const std::string& key) { keys[key]; },
               [&](const std::string& value) { values[value]; });
    fill(keys, kLabelForm, true);
    fill(values, kValueForm, true);
    for (const auto& [name, role] : namespaces_) values[name] = role;
    values[""] = "";
    values[std::string(placement::kOwnName)] = placement::kOwnName;
    each_label(
        [&](std::string& key) {
          if (!is_standard_key(key)) key = keys[key];
        },
        [&](std::string& value) { value = values[value]; });
    for (SnapshotAgent& agent : snapshot_.agents) {
      std::erase_if(agent.terms.labels,
                    [](const auto& one) { return one.name == kReplacedLabels; });
      if (!agent.terms.labels.empty()) agent.terms.labels.push_back({kReplacedLabels, "*"});
    }
  }

  void hide_webhooks() {
    int number = 0;
    rename_keys(snapshot_.losses, [&](const std::string& text) {
      if (!text.starts_with(kubernetes::kWebhookLoss)) return text;
      return kubernetes::kWebhookLoss + ("webhook-" + std::to_string(++number));
    });
  }

  template <class Named>
  void rename_each(std::span<Named> all, const NameForm& form) {
    std::vector<std::string> names;
    for (const Named& one : all) names.push_back(one.name);
    names = unique_names(names, form, anonymous_);
    for (std::size_t i = 0; i < all.size(); ++i) all[i].name = std::move(names[i]);
  }

  void rename_rules() {
    rename_each(std::span(snapshot_.rules).subspan(1), kRulesForm);
    rename_each(std::span(snapshot_.budgets), kBudgetForm);
  }

  void rename_types() {
    Table table;
    for (const SnapshotAgent& agent : snapshot_.agents) table[agent.instance_type];
    table.erase("");
    fill(table, kTypeForm, anonymous_);
    for (SnapshotAgent& agent : snapshot_.agents) agent.instance_type = table[agent.instance_type];
  }

  void rename_resources() {
    std::vector<std::map<std::string, std::int64_t>*> uses;
    for (SnapshotAgent& agent : snapshot_.agents) {
      uses.push_back(&agent.total.others);
      for (auto& [role, part] : agent.reserved) uses.push_back(&part.others);
    }
    for (auto& [key, framework] : snapshot_.frameworks) {
      for (SnapshotTask& task : framework.tasks) {
        if (!task.needs.others.empty()) uses.push_back(&task.needs.others);
      }
    }
    for (auto& [role, quota] : snapshot_.quotas)
      uses.insert(uses.end(), {&quota.guarantees, &quota.limits});
    Table table;
    for (const auto* const amounts : uses) {
      for (const auto& [name, milli] : *amounts) {
        if (SnapshotAmounts().find(name) == nullptr) table[name];
      }
    }
    fill(table, kResourceForm, anonymous_);
    for (auto* const amounts : uses) {
      rename_keys(*amounts, [&](const std::string& name) {
        return table.try_emplace(name, name).first->second;
      });
    }
  }

  void rename_models() {
    std::vector<std::string*> uses;
    for (SnapshotAgent& agent : snapshot_.agents) uses.push_back(&agent.gpu_model);
    for (auto& [key, framework] : snapshot_.frameworks) {
      for (SnapshotTask& task : framework.tasks) uses.push_back(&task.gpu_model);
    }
    std::erase_if(uses, [](const std::string* model) { return model->empty(); });
    Table table;
    for (const std::string* const model : uses) table[*model];
    fill(table, kModelForm, false);
    for (std::string* const model : uses) *model = table[*model];
  }

  ClusterSnapshot& snapshot_;
  bool anonymous_;
  // Maps each Kubernetes namespace to its new role name, by which planning questions refer to it.
  Table namespaces_;
  Table properties_;  // Maps each agent property that the rules use to its new name.
};

}  // namespace

void rename_snapshot(ClusterSnapshot& snapshot, bool anonymous) {
  SnapshotRenamer(snapshot, anonymous).run();
}

}  // namespace meseta::planning
