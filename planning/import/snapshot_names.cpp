#include "planning/import/snapshot_names.hpp"

#include <algorithm>
#include <cctype>
#include <map>
#include <numeric>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "engine/resources/attributes.hpp"
#include "engine/resources/role.hpp"
#include "model/scenario/forms.hpp"
#include "model/workload/agent_classes.hpp"

namespace meseta::cli {

namespace {

struct NameForm {
  const char* kind;                // Begins anonymous names, and replaces empty ones.
  std::string_view signs = "_.-";  // Allowed beside ASCII letters and digits, but not first.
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

bool is_plain_byte(char c) {
  return static_cast<unsigned char>(c) < 128 && std::isalnum(static_cast<unsigned char>(c)) != 0;
}

// With one `-` for each run of other bytes.
std::string valid_name(const std::string& name, const NameForm& form) {
  std::string made;
  bool gap = false;
  for (const char c : name) {
    if (!is_plain_byte(c) && (made.empty() || form.signs.find(c) == std::string_view::npos)) {
      gap = !made.empty();
      continue;
    }
    if (std::exchange(gap, false)) made += '-';
    made += c;
  }
  made.resize(std::min(made.size(), form.size_max));
  while (made.ends_with(' ')) made.pop_back();
  return made.empty() ? form.kind : made;
}

std::string numbered_name(const NameForm& form, std::size_t index, std::size_t count) {
  const std::string digits = std::to_string(index + 1);
  return std::string(form.kind) + "-" +
         std::string(std::to_string(count).size() - digits.size(), '0') + digits;
}

// Numbers, ranges and sets keep their form.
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
    rename_agents();
    rename_frameworks();
    rename_roles();
    rename_domains();
    rename_attributes();
    rename_models();
  }

 private:
  using Table = std::map<std::string, std::string>;

  // A new name for each of the names, which can repeat.
  std::vector<std::string> unique_names(const std::vector<std::string>& names, const NameForm& form,
                                        bool numbered) {
    std::vector<std::string> made(names.size());
    if (numbered) {
      std::vector<std::size_t> order(names.size());
      std::iota(order.begin(), order.end(), 0);
      std::stable_sort(order.begin(), order.end(),
                       [&](auto a, auto b) { return names[a] < names[b]; });
      for (std::size_t i = 0; i < order.size(); ++i)
        made[order[i]] = numbered_name(form, i, order.size());
      return made;
    }
    std::unordered_map<std::string, std::size_t> taken;  // With the last number after it.
    for (std::size_t i = 0; i < names.size(); ++i) {
      const bool valid = names[i] == valid_name(names[i], form) ||
                         (&form == &kValueForm && is_typed_value(names[i]));
      if (valid && taken.emplace(names[i], 1).second) made[i] = names[i];
    }
    for (std::size_t i = 0; i < names.size(); ++i) {
      if (!made[i].empty()) continue;
      const std::string base = made[i] = valid_name(names[i], form);
      while (!taken.emplace(made[i], 1).second) {
        const std::string number = "-" + std::to_string(++taken[base]);
        made[i] = base.substr(0, form.size_max - number.size()) + number;
      }
      if (!names[i].empty())
        snapshot_.lose("changed names that are invalid or not unique", names[i]);
    }
    return made;
  }

  // Fills in the new names of the keys.
  void fill(Table& table, const NameForm& form, bool numbered) {
    std::vector<std::string> names;
    for (const auto& [name, unset] : table) names.push_back(name);
    std::vector<std::string> made = unique_names(names, form, numbered);
    std::size_t next = 0;
    for (auto& [name, fresh] : table) fresh = std::move(made[next++]);
  }

  template <class Value, class Rename>
  static void rename_keys(std::map<std::string, Value>& map, const Rename& rename) {
    std::map<std::string, Value> made;
    for (auto& [key, value] : map) made.emplace(rename(key), std::move(value));
    map = std::move(made);
  }

  void rename_agents() {
    std::vector<std::string> names;
    for (const SeenAgent& agent : snapshot_.agents) names.push_back(agent.name);
    names = unique_names(names, kAgentForm, anonymous_);
    std::unordered_map<std::string, std::string> by_id;
    for (std::size_t i = 0; i < names.size(); ++i) {
      SeenAgent& agent = snapshot_.agents[i];
      by_id[agent.id] = names[i];
      agent.id = agent.name = names[i];
    }
    for (auto& [key, framework] : snapshot_.frameworks) {
      for (SeenTask& task : framework.tasks) {
        if (!task.agent.empty()) task.agent = by_id[task.agent];
      }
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
      for (SeenTask& task : framework.tasks) {
        task.name = anonymous_ ? numbered_name(kTaskForm, next_task++, tasks)
                               : valid_name(task.name, kTaskForm);
      }
    }
  }

  // The parts between slashes. What is deeper than eight levels stays in the last one.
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
    for (SeenAgent& agent : snapshot_.agents) rename_keys(agent.reserved, rename);
    for (auto& [key, framework] : snapshot_.frameworks) framework.role = rename(framework.role);
    rename_keys(snapshot_.weights, rename);
    rename_keys(snapshot_.quotas, rename);
  }

  // Level by level, so that roles keep their tree.
  void rename_roles() {
    Table table;
    each_role([&](const std::string& role) {
      if (role == kEverybody) return role;
      for (const std::string& level : levels_of(role)) table[level];
      return role;
    });
    fill(table, kRoleForm, anonymous_);
    each_role([&](const std::string& role) {
      if (role == kEverybody) return role;
      std::string made;
      for (const std::string& level : levels_of(role))
        made += (made.empty() ? "" : "/") + table[level];
      return made;
    });
  }

  void rename_domains() {
    Table table;
    for (SeenAgent& agent : snapshot_.agents) {
      std::string path;
      for (const std::string& level : agent.domain) path += (path.empty() ? "" : "/") + level;
      agent.domain = path.empty() ? std::vector<std::string>() : levels_of(path);
      for (const std::string& level : agent.domain) table[level];
    }
    fill(table, kDomainForm, anonymous_);
    for (SeenAgent& agent : snapshot_.agents) {
      for (std::string& level : agent.domain) level = table[level];
    }
  }

  void rename_attributes() {
    Table names;
    Table values;
    for (SeenAgent& agent : snapshot_.agents) {
      if (!agent.gpu_model.empty())
        agent.attributes.erase(std::string(AgentClasses::kModelAttribute));
      for (auto& [name, value] : agent.attributes) {
        if (value.empty()) value = "true";  // A label can be empty, but an attribute cannot.
        names[name];
        values[value];
      }
    }
    for (const auto& [key, framework] : snapshot_.frameworks) {
      for (const std::string& name : framework.attributes) names[name];
    }
    fill(names, kAttributeForm, anonymous_);
    fill(values, kValueForm, anonymous_);
    for (SeenAgent& agent : snapshot_.agents) {
      for (auto& [name, value] : agent.attributes) value = values[value];
      rename_keys(agent.attributes, [&](const std::string& name) { return names[name]; });
    }
    for (auto& [key, framework] : snapshot_.frameworks) {
      for (std::string& name : framework.attributes) name = names[name];
    }
  }

  void rename_models() {
    std::vector<std::string*> uses;
    for (SeenAgent& agent : snapshot_.agents) uses.push_back(&agent.gpu_model);
    for (auto& [key, framework] : snapshot_.frameworks) {
      for (SeenTask& task : framework.tasks) uses.push_back(&task.gpu_model);
    }
    std::erase_if(uses, [](const std::string* model) { return model->empty(); });
    Table table;
    for (const std::string* const model : uses) table[*model];
    fill(table, kModelForm, false);
    for (std::string* const model : uses) *model = table[*model];
  }

  ClusterSnapshot& snapshot_;
  bool anonymous_;
};

}  // namespace

void rename_snapshot(ClusterSnapshot& snapshot, bool anonymous) {
  SnapshotRenamer(snapshot, anonymous).run();
}

}  // namespace meseta::cli
