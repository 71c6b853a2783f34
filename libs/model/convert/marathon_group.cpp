#include "model/convert/marathon_group.hpp"

#include <filesystem>

#include "model/convert/marathon_app.hpp"
#include "services/stack.hpp"

namespace meseta::convert {

namespace {

// Ids are absolute, and end with a slash. So a group's id is a prefix of those of its apps.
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

std::vector<std::string> apps_below(const std::string& id, const StackDraft& stack) {
  std::vector<std::string> found = stack.ids();
  std::erase_if(found, [&](const std::string& app) { return !app.starts_with(id); });
  return found;
}

void add_marathon_dependencies(const MarathonMember& member, StackDraft& stack) {
  for (const ForeignValue& item : member.from["dependencies"].items()) {
    // Files begin a relative id at the member's group, or at the member itself.
    std::vector<std::string> awaited =
        apps_below(marathon_id(member.id + "..", item.text()), stack);
    if (awaited.empty()) awaited = apps_below(marathon_id(member.id, item.text()), stack);
    if (awaited.empty()) item.leave_out("it is not among the converted apps");
    for (const std::string& app : apps_below(member.id, stack)) {
      for (const std::string& other : awaited) stack.let_wait(*stack.find(app), other, false, item);
    }
  }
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
  stack.space = shared == "/" ? "apps" : label_like(shared);
  for (const auto& [id, from] : all.apps) {
    ServiceDraft to(stack.free_name(id.substr(shared.size())), false);
    if (stack.find(id) != nullptr) {
      from.leave_out("an earlier app has the same id");
    } else if (convert_marathon_app(from, to)) {
      if (shared + to.name() + "/" != id) from["id"].note("has the name " + to.name());
      stack.add(id, std::move(to));
    }
  }
  for (const MarathonMember& app : all.apps) add_marathon_dependencies(app, stack);
  for (const MarathonMember& group : all.groups) add_marathon_dependencies(group, stack);
  return stack;
}

}  // namespace meseta::convert
