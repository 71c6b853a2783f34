#include "model/reader/build_project.hpp"

#include <set>

#include "engine/resources/text_cursor.hpp"
#include "model/reader/build_service_container.hpp"

namespace meseta {

void build_project(const scenario::Scenario& from, const Building& building,
                   services::Stack& stack) {
  if (!from.has_project()) return;
  if (stack.space.empty())
    building.refuse(from, "project", "a project needs a namespace, as in namespace: shop");
  const scenario::Project& project = from.project();
  stack.project = {project.name(), project.from_folder(), project.names_namespace(),
                   project.outline(), project.file()};
  stack.left_out = {project.left_out().begin(), project.left_out().end()};
  stack.takes_over = project.take_over();
  stack.earlier_space = project.earlier_namespace();
}

void build_compose_volumes(const scenario::ServiceOrJob& from, bool has_project,
                           const Building& building, services::ServiceSpec& spec) {
  spec.keeps_size = !spec.task.data.empty() && !building.places.given(from.data(), "size");
  if (from.compose_volumes().empty()) return;
  if (!has_project || spec.task.image.empty()) {
    return building.refuse(
        from, "compose_volumes",
        "compose_volumes requires both an image and the top-level key 'project'");
  }
  std::set<std::string> targets;
  for (const scenario::ComposeVolume& one : from.compose_volumes()) {
    const std::string target = container_path(one.target());
    if (target.empty() || !targets.insert(target).second) {
      building.refuse(one, "target",
                      "target is " + quote_input(one.target()) +
                          "; expected an absolute path that does not contain '..' and is not used "
                          "by another item");
    }
    spec.compose_volumes.push_back({one.source(), target, one.read_only(), one.size(), one.file()});
  }
}

}  // namespace meseta
