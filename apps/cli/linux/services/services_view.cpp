#include "cli/linux/services/services_view.hpp"

#include <algorithm>

#include "backends/linux/services/common/status_json.hpp"
#include "cli/linux/services/namespace_client.hpp"
#include "engine/base/try.hpp"

namespace meseta::cli {

const services::ServiceStatus* ServicesView::find(const std::string& name) const {
  const auto found = std::partition_point(services.begin(), services.end(),
                                          [&](const auto& one) { return one.name < name; });
  return found == services.end() || found->name != name ? nullptr : &*found;
}

bool ServicesView::has_unknown_instance(const std::string& name) const {
  return std::any_of(unknown_instances.begin(), unknown_instances.end(), [&](const Unknown& one) {
    return services::instance_of(Text(one.id)).view() == name;
  });
}

ServicesView view_from(Json space) {
  ServicesView view{.space = text_in(space, "namespace"),
                    .framework_id = text_in(space, "framework_id"),
                    .listings_current = is_set(space, "listed"),
                    .problems = texts_in(space, "problems")};
  for (const Json one : list_in(space, "unknown_instances")) {
    view.unknown_instances.push_back({text_in(one, "task"), text_in(one, "agent_id")});
  }
  for (const Json one : list_in(space, "unknown_volumes")) {
    view.unknown_volumes.push_back({text_in(one, "id"), text_in(one, "hostname")});
  }
  for (const Json one : list_in(space, "services")) view.services.push_back(status_from(one));
  view.ending =
      view.services.empty() && view.unknown_instances.empty() && view.unknown_volumes.empty();
  return view;
}

void write_view(const ServicesView& view, JsonWriter& json) {
  const auto write_unknown = [&](const auto& all, const char* id, const char* agent) {
    json.open_array();
    for (const ServicesView::Unknown& one : all) {
      json.open_object(JsonWriter::Shape::Flat);
      json.key(id).text(one.id);
      json.key(agent).text(one.agent);
      json.close();
    }
    json.close();
  };
  json.open_object();
  if (!view.space.empty()) json.key("namespace").text(view.space);
  json.key("framework_id").text(view.framework_id);
  write_texts(view.problems, json.key("problems"));
  json.key("unknown_instances");
  write_unknown(view.unknown_instances, "task", "agent_id");
  json.key("unknown_volumes");
  write_unknown(view.unknown_volumes, "id", "hostname");
  json.key("services").open_array();
  for (const services::ServiceStatus& one : view.services) write_status(one, json);
  json.close();
  if (!view.use_problem.empty()) json.key("use_problem").text(view.use_problem);
  if (!view.use.empty()) {
    json.key("use").open_array();
    for (const ServiceUse& one : view.use) write_use(one, json);
    json.close();
  }
  json.close();
}

ErrorOr<std::vector<ServicesView>> all_namespaces(const MasterQuery& master, Detail detail) {
  NamespaceClient client(master.copy(), "");
  const auto page = client.get("", detail == Detail::Brief ? "instances=false" : "");
  TRY(page);
  std::vector<ServicesView> views;
  for (const Json space : list_in(*page, "namespaces")) views.push_back(view_from(space));
  return views;
}

}  // namespace meseta::cli
