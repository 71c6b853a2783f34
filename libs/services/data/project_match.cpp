#include "services/data/project_match.hpp"

#include <algorithm>
#include <cctype>

#include "services/data/path_memory.hpp"
#include "services/data/shared_data.hpp"

namespace meseta::services {

namespace {

constexpr const char* kProjectAdvice =
    "to deploy alongside that project, choose another namespace with -n or rename the services; to "
    "replace its services and use its data, add --take-over";

bool have_same_name(const Project& a, const Project& b, const std::string& space) {
  return a.name == b.name || shown_name(a, space) == shown_name(b, space);
}

std::string letters_of(std::string_view text) {
  // Only this many letters are compared, because the conversion from Compose shortens long paths.
  constexpr std::size_t kLettersMax = 40;
  std::string letters;
  for (const unsigned char c : text) {
    if (std::isalnum(c) != 0) letters += static_cast<char>(std::tolower(c));
  }
  return letters.empty() ? "app" : letters.substr(0, kLettersMax);
}

bool holds_anything(const Service& service) {
  return !service.removed || !service.volumes.empty() || !service.copies.empty() ||
         remembers_folders(service);
}

// Returns true if `spec` mounts at least some of the data that the `deployed` task has, or if that
// task has no data. A volume without folders has no name, so it is recognized by its path in the
// container.
bool names_its_data(const ServiceSpec& spec, const TaskSpec& deployed) {
  const auto& folders = deployed.container.data_folders;
  if (folders.empty() && deployed.data.empty()) return true;
  const auto matches = [&](const std::string& source, const std::string& target) {
    if (folders.empty()) return target == deployed.data.path;
    return std::ranges::any_of(folders, [&](const Volume& one) {
      return may_be_folder_of(one.host, source) || (source.empty() && one.inner == target);
    });
  };
  return matches("", spec.task.data.path) ||
         std::ranges::any_of(spec.task.container.data_folders,
                             [&](const Volume& one) { return matches(one.host, one.inner); }) ||
         std::ranges::any_of(spec.compose_volumes,
                             [&](const auto& one) { return matches(one.source, one.target); });
}

// Returns the reason why the deployed services that have no project seem not to come from this
// file. Returns an empty string if they may come from it.
std::string mismatch_of(const Stack& stack, const State& state) {
  std::vector<const ServiceSpec*> added;
  std::set<std::string> named(stack.left_out.begin(), stack.left_out.end());
  std::string replaced;
  for (const ServiceSpec& spec : stack.services) {
    named.insert(spec.name);
    const Service* const service = state.find(spec.name);
    if (service == nullptr || !holds_anything(*service)) {
      added.push_back(&spec);
    } else if (service->project.empty()) {
      replaced = spec.name;
      if (!names_its_data(spec, service->target.task))
        return "'" + spec.name + "' has different volumes from those in the file";
    }
  }
  if (replaced.empty() || added.empty()) return "";
  std::vector<const Service*> missing;
  for (const Service& service : state.services) {
    if (service.project.empty() && !service.removed && !named.contains(service.name))
      missing.push_back(&service);
  }
  const auto is_renamed = [&](const ServiceSpec* spec) {
    return std::ranges::any_of(missing, [&](const Service* one) {
      return have_same_program(one->target.task, spec->task);
    });
  };
  if (missing.empty() || std::ranges::all_of(added, is_renamed)) return "";
  return "'" + replaced + "' runs alongside '" + missing.front()->name +
         "', which is not in the file";
}

// Returns the project that the service belongs to. A service that has no project of its own belongs
// to the project of the service whose data it shares.
const Project& project_of(const State& state, const Service& service) {
  if (!service.project.empty()) return service.project;
  for (const std::string& name : owners_of(service.target.task)) {
    const Service* const owner = state.find(name);
    if (owner != nullptr && !owner->project.empty()) return owner->project;
  }
  return service.project;
}

std::string other_project_error(const Stack& stack, const Service& service,
                                const Project& deployed) {
  const std::string& other = shown_name(deployed, stack.space);
  std::string text = "'" + service.name + "' in the namespace " + stack.space +
                     " belongs to the project '" + other +
                     "', but this file defines the project '" +
                     shown_name(stack.project, stack.space) + "'; " + kProjectAdvice;
  if (!stack.project.from_folder) return text;
  // The advice adds -n, because a `name` in the file takes precedence over the login's default
  // namespace.
  return text + "; if both are the same project, add `name: " + other + "` to the file" +
         (other == stack.space ? "" : ", and from then on deploy it with -n " + stack.space);
}

}  // namespace

const std::string& shown_name(const Project& project, const std::string& space) {
  return project.names_namespace ? space : project.name;
}

bool are_same_project(const Project& a, const Project& b, const std::string& space) {
  return have_same_name(a, b, space) ||
         (a.from_folder && b.from_folder && a.outline_hash == b.outline_hash);
}

bool may_be_folder_of(std::string_view folder, std::string_view source) {
  if (source.empty()) return false;
  if (source.starts_with('.')) return letters_of(folder) == letters_of(source);
  return folder == source;
}

// Only the letters and digits of the project's name are compared, because Docker and Meseta's
// conversion replace different characters in it.
bool is_docker_name(std::string_view name, std::string_view project, std::string_view key) {
  if (key.empty() || project.empty() || name.size() <= key.size() + 1 || !name.ends_with(key))
    return false;
  name.remove_suffix(key.size());
  return name.ends_with('_') && !name.starts_with('.') && letters_of(name) == letters_of(project);
}

std::string_view repository_of(std::string_view image) {
  image = image.substr(0, image.find('@'));
  const std::size_t colon = image.rfind(':');
  return image.find('/', colon) == std::string_view::npos ? image.substr(0, colon) : image;
}

bool have_same_program(const TaskSpec& a, const TaskSpec& b) {
  return !a.image.empty() && repository_of(a.image) == repository_of(b.image);
}

Result<ProjectMatch> match_project(const Stack& stack, const State& state) {
  const Project& own = stack.project;
  const auto is_in_file = [&](const Service& one) {
    return std::ranges::count(stack.services, one.name, &ServiceSpec::name) > 0;
  };
  const auto older = std::ranges::count_if(state.services, [&](const Service& one) {
    return one.project.empty() && !one.removed && !is_in_file(one);
  });
  ProjectMatch match{
      .project = own,
      .may_rename_older =
          stack.takes_over || (shown_name(own, stack.space) == stack.space && older <= 1)};
  // The names of this project and of the projects with which the file has a service in common.
  std::set<std::string> met{own.name};
  std::vector<const Project*> taken;
  for (const ServiceSpec& spec : stack.services) {
    const Service* const service = state.find(spec.name);
    if (service == nullptr || !holds_anything(*service)) continue;
    match.members.insert(spec.name);
    const Project& deployed = project_of(state, *service);
    met.insert(deployed.name);
    if (deployed.empty() || are_same_project(own, deployed, stack.space)) continue;
    if (!stack.takes_over) return refuse(other_project_error(stack, *service, deployed));
    taken.push_back(&deployed);
  }
  if (own.from_folder && !own.names_namespace && !stack.takes_over) {
    if (const std::string why = mismatch_of(stack, state); !why.empty()) {
      return refuse("the services in the namespace " + stack.space +
                    " might not belong to the project '" + own.name + "': " + why + "; " +
                    kProjectAdvice);
    }
  }
  for (const Service& service : state.services) {
    const Project& deployed = service.project;
    const auto is_it = [&](const Project* one) {
      return have_same_name(*one, deployed, stack.space);
    };
    if (deployed.empty()) continue;
    if (std::ranges::any_of(taken, is_it)) {
      match.members.insert(service.name);
    } else if (are_same_project(own, deployed, stack.space)) {
      if (!met.contains(deployed.name) && !stack.takes_over) {
        match.neighbours.insert(service.name);
        continue;
      }
      match.members.insert(service.name);
      // A project keeps its name when only its folder is renamed, because a later file may still
      // refer to that name.
      if (own.from_folder && !stack.takes_over) {
        match.project.name = deployed.name;
        match.project.from_folder = deployed.from_folder;
        match.project.names_namespace = own.names_namespace || deployed.names_namespace;
      }
    }
  }
  return match;
}

}  // namespace meseta::services
