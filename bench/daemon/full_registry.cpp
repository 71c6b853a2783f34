#include "bench/daemon/full_registry.hpp"

#include <memory>
#include <vector>

#include "backends/linux/io/store/folder_registry.hpp"
#include "backends/linux/io/store/remote_registry.hpp"
#include "engine/base/check.hpp"
#include "engine/resources/text_form.hpp"

namespace meseta::bench {

namespace {

// So the registry has many small parts, as between two compactions.
constexpr std::uint32_t kAgentsInWrite = 20;

std::unique_ptr<RegistryStore> registry_at(const std::string& place) {
  if (!is_store_url(place)) {
    return std::make_unique<FolderRegistry>(FolderRegistry::Options{.folder = place});
  }
  const auto store = parse_store_url(place).and_then([](const StoreUrl& url) {
    return Coordinator::create({.url = url, .session_timeout = minutes(1)});
  });
  CHECK(store.has_value());
  return std::make_unique<RemoteRegistry>(*store,
                                          RemoteRegistry::Options{.retry_timeout = minutes(1)});
}

}  // namespace

void fill_registry(const std::string& place, std::uint32_t agents) {
  const auto registry = registry_at(place);
  const auto content = registry->claim({});
  CHECK(content.has_value());
  const auto [cluster, epoch] = content->identity;
  AgentInfo info{
      .resources = *parse_resources("cpus:64;mem:262144;disk:2000000;ports:[31000-32000]"),
      .attributes = *parse_attributes("rack:r17;os:debian12;generation:7"),
      .domain = Text("europe/zone-b/r17"),
      .ip = Text("127.0.0.1"),
      .port = Text("5051")};
  std::vector<std::string> records;
  for (std::uint32_t number = 1; number <= agents; ++number) {
    info.hostname = Text("agent-" + std::to_string(number) + ".cluster.example");
    records.push_back(RecordLog::encoded(
        AgentAdmitted{{epoch.value, number, cluster}, make_ref(AgentInfo(info))}));
    if (records.size() < kAgentsInWrite && number < agents) continue;
    CHECK(registry->append(records, epoch).has_value());
    records.clear();
  }
}

}  // namespace meseta::bench
