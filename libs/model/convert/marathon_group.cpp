#include "model/convert/marathon_group.hpp"

#include <algorithm>
#include <filesystem>

#include "engine/base/try.hpp"
#include "model/convert/marathon_app.hpp"
#include "services/stack.hpp"

namespace meseta::convert {

namespace {

// The limit on the total number of dependencies between apps. 1000 apps can have 100 dependencies
// each. The limit is three times that, because an app and its groups can declare the same
// dependency.
constexpr std::size_t kDependencyPairsMax = 300'000;

// A Marathon app or group. `id` is an absolute path that ends with a slash, so the id of a group is
// a prefix of the ids of its apps.
struct MarathonMember {
  std::string id;
  ForeignValue from;
};

struct MarathonMembers {
  std::vector<MarathonMember> apps;
  std::vector<MarathonMember> groups;
};

std::string marathon_id(const std::string& group, const std::string& id) {
  return (std::filesystem::path(group) / id / "").lexically_normal();
}

void collect_members(const ForeignValue& from, const std::string& group, MarathonMembers& all) {
  for (const ForeignValue& item : from.items()) collect_members(item, group, all);
  if (from.entries().empty()) return;
  if (from["app"].given()) return collect_members(from["app"], group, all);
  const std::string id = marathon_id(group, from["id"].text());
  from["version"].skip();
  const bool is_group = from["apps"].given() || from["groups"].given();
  (is_group ? all.groups : all.apps).push_back({id, from});
  collect_members(from["apps"], id, all);
  collect_members(from["groups"], id, all);
}

// The position of each converted app in the file, keyed by the app's id.
using AppPositions = std::map<std::string, std::size_t>;

// Returns the ids of the converted apps at or below the path `id`, in the order of the file.
std::vector<std::string> apps_below(const std::string& id, const AppPositions& positions) {
  std::vector<std::string> found;
  for (auto app = positions.lower_bound(id); app != positions.end() && app->first.starts_with(id);
       ++app)
    found.push_back(app->first);
  std::ranges::sort(found, {}, [&](const std::string& app) { return positions.at(app); });
  return found;
}

// Converts the `dependencies` of one app or group. A dependency between two groups expands into one
// dependency for each pair of their apps, so a small file could create very many. `budget` is the
// number of pairs that may still be added.
Result<void> add_marathon_dependencies(const MarathonMember& member, const AppPositions& positions,
                                       StackDraft& stack, std::size_t& budget) {
  const std::vector<ForeignValue> items = member.from["dependencies"].items();
  if (items.empty()) return {};
  const std::vector<std::string> waiting = apps_below(member.id, positions);
  for (const ForeignValue& item : items) {
    // Marathon files write a relative id either relative to the member's parent group or relative
    // to the member itself. Try the parent group first.
    std::vector<std::string> awaited =
        apps_below(marathon_id(member.id + "..", item.text()), positions);
    if (awaited.empty()) awaited = apps_below(marathon_id(member.id, item.text()), positions);
    if (awaited.empty()) item.leave_out("it is not among the converted apps");
    const std::size_t pairs = std::max<std::size_t>(waiting.size(), 1) * awaited.size();
    if (pairs > budget)
      return refuse("the apps have too many dependencies; expected at most 100 for each app");
    budget -= pairs;
    for (const std::string& app : waiting) {
      ServiceDraft& service = *stack.find(app);
      for (const std::string& other : awaited) stack.add_dependency(service, other, false, item);
    }
  }
  return {};
}

}  // namespace

Result<StackDraft> convert_marathon(const ForeignValue& root) {
  MarathonMembers all;
  collect_members(root, "/", all);
  if (all.apps.size() > services::kServicesMax)
    return refuse("the file has too many apps; expected at most 1000");
  StackDraft stack;
  if (all.apps.empty()) return stack;
  std::string shared = all.apps.front().id;
  for (const MarathonMember& app : all.apps) {
    while (shared.size() > 1 && (app.id == shared || !app.id.starts_with(shared))) {
      shared.erase(shared.rfind('/', shared.size() - 2) + 1);
    }
  }
  stack.namespace_name = shared == "/" ? "apps" : to_valid_name(shared);
  for (const auto& [id, from] : all.apps) {
    ServiceDraft to(stack.unused_name(id.substr(shared.size())), false);
    if (stack.find(id) != nullptr) {
      from.leave_out("an earlier app has the same id");
    } else if (convert_marathon_app(from, to)) {
      if (shared + to.name() + "/" != id) from["id"].note("is renamed to " + to.name());
      stack.add(id, std::move(to));
    }
  }
  AppPositions positions;
  for (const std::string& id : stack.ids()) positions.emplace(id, positions.size());
  std::size_t budget = kDependencyPairsMax;
  for (const auto* const members : {&all.apps, &all.groups}) {
    for (const MarathonMember& member : *members)
      TRY(add_marathon_dependencies(member, positions, stack, budget));
  }
  return stack;
}

}  // namespace meseta::convert
