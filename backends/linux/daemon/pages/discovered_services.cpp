// This file writes the list `services` of /summary. Here a service is the set of a framework's
// tasks that have the same discovery name. The services of namespaces are left out, because
// /services describes them in more detail.
#include <map>
#include <memory>
#include <set>

#include "backends/linux/daemon/pages/walks.hpp"

namespace meseta {

namespace {

// The maximum number of services that are listed for one framework.
constexpr std::size_t kDiscoveredMax = 10'000;
constexpr std::size_t kDiscoveredVersionsMax = 10;

struct DiscoveredService {
  std::uint64_t launched = 0;
  std::uint64_t healthy = 0;
  std::set<std::string> versions;
  // The final state change of the service's most recently ended task. Unset if no task has ended.
  std::optional<api::StateChange> ended;
};
using DiscoveredServices = std::map<std::string, DiscoveredService, std::less<>>;

void add_discovered(const Page& page, const ShownTask& task, DiscoveredServices& all) {
  const api::TaskNames names = api::task_names(task.info);
  if (names.discovery.empty()) return;
  auto place = all.find(names.discovery);
  if (place == all.end() && all.size() == kDiscoveredMax) return;
  if (place == all.end()) place = all.emplace(names.discovery, DiscoveredService()).first;
  DiscoveredService& service = place->second;
  const api::StateChange last = latest_change(page, task);
  if (is_terminal(task.state)) {
    if (!service.ended || last.at >= service.ended->at) service.ended = last;
    return;
  }
  ++service.launched;
  if (task.state == TaskState::Running && last.healthy.value_or(!names.has_health_check))
    ++service.healthy;
  if (!names.version.empty() && service.versions.size() < kDiscoveredVersionsMax)
    service.versions.emplace(names.version);
}

void write_discovered(const DiscoveredService& service, JsonWriter& json) {
  json.key("launched").number(service.launched);
  json.key("healthy").number(service.healthy);
  json.key("versions").open_array();
  for (const std::string& version : service.versions) json.text(version);
  json.close();
  if (!service.ended) return;
  json.key("last_end").open_object();
  json.key("state").text(to_string(service.ended->state));
  write_time("timestamp", service.ended->at, json);
  if (service.ended->healthy) json.key("healthy").boolean(*service.ended->healthy);
  write_source_and_reason(*service.ended, json);
  json.key("message").text(api::status_message(service.ended->partial_status));
  json.close();
}

}  // namespace

void write_discovered_services(const Page& page) {
  begin_list(page, "services");
  walk_frameworks(page, [&page](const FrameworkRecord& framework) {
    if (framework.is_namespace()) return;
    const auto all = std::make_shared<DiscoveredServices>();
    const VisitTask add = [&page, all](const ShownTask& task) { add_discovered(page, task, *all); };
    walk_tasks(page, framework.id, add);
    walk_unreachable(page, framework.id, add);
    walk_completed(page, framework.id, add, Order::OldestFirst);
    page.steps.add([&page, all, owner = known_as(framework.id, framework.info)] {
      if (all->empty()) return false;
      const auto next = all->extract(all->begin());
      page.json.open_object(JsonWriter::Shape::Flat);
      page.json.key("name").text(next.key());
      page.json.key("framework_id").text(owner);
      write_discovered(next.mapped(), page.json);
      page.json.close();
      return true;
    });
  });
  end(page);
}

}  // namespace meseta
