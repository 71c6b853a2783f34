#include "model/reader/build_service_parts.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "engine/resources/text_cursor.hpp"
#include "model/reader/build_services.hpp"

namespace meseta {

namespace {

std::string build_signal(const scenario::Template& from, const Building& building) {
  if (from.signal().empty()) return {};
  const std::string name = from.signal().substr(from.signal().starts_with("SIG") ? 3 : 0);
  std::string known;
  for (const char* const one : {"HUP", "INT", "QUIT", "USR1", "USR2", "ALRM", "TERM", "WINCH"}) {
    if (name == one) return one;
    known += (known.empty() ? "" : ", ") + std::string(one);
  }
  building.refuse(from, "signal",
                  "signal is " + quote_input(from.signal()) + "; expected one of " + known);
  return {};
}

void check_job_combinations(const scenario::ServiceOrJob& from, const services::Terms& terms,
                            const Building& building) {
  if (terms.instances == 0) {
    building.refuse(from, "instances",
                    std::string("the job has instances: ") + (terms.everywhere ? "all" : "0") +
                        "; expected an integer from 1 to 10000");
  }
  if (!terms.time_zone.empty() && terms.schedule.empty()) {
    building.refuse(from, "time_zone", "time_zone is given without schedule; expected both");
  }
  if (!has_own_program(from)) {
    building.refuse(
        from, {},
        quote_input(from.name()) +
            " has only sidecars, so it would never end; expected image, command, or both");
  }
  for (const scenario::Template& one : from.templates()) {
    if (one.signal().empty()) continue;
    building.refuse(one, "signal",
                    "a job's templates are filled in only once; expected 'signal' only in a "
                    "service's templates");
  }
}

// Searches depth first along `uses` and `depends_on`, starting at the service `name`, and reports
// an error for a cycle. Visited services are removed from `unseen`. `path` holds the services on
// the current search path.
void check_dependency_cycle(const std::string& name,
                            std::map<std::string, const scenario::ServiceOrJob*>& unseen,
                            std::set<std::string>& path, const Building& building) {
  const auto entry = unseen.extract(name);
  if (entry.empty()) return;
  const scenario::ServiceOrJob& from = *entry.mapped();
  path.insert(name);
  for (const bool uses : {true, false}) {
    for (const std::string& other : uses ? from.uses() : from.depends_on()) {
      check_dependency_cycle(other, unseen, path, building);
      if (!path.contains(other)) continue;
      building.refuse(
          from, uses ? "uses" : "depends_on",
          quote_input(name) +
              (other == name ? " waits for itself"
                             : " and " + quote_input(other) + " wait for each other") +
              "; expected 'uses' without a cycle (a template provides addresses without waiting)");
    }
  }
  path.erase(name);
}

}  // namespace

bool has_own_program(const scenario::ServiceOrJob& from) {
  return !from.image().empty() || !from.command().empty() || !from.arguments().empty();
}

std::vector<std::string> sorted_names(
    const google::protobuf::RepeatedPtrField<std::string>& names) {
  const std::set<std::string> sorted(names.begin(), names.end());
  return {sorted.begin(), sorted.end()};
}

services::Data build_data(const scenario::ServiceOrJob& from, const Building& building) {
  if (!from.has_data()) return {};
  std::string path = from.data().path();
  const bool is_shared = !from.data().of().empty();
  if (path.empty() == from.data().folders().empty() || (is_shared && !path.empty())) {
    building.refuse(from.data(), {},
                    is_shared ? "data.of is given; expected data.folders to be set as well, and "
                                "data.path to be omitted"
                              : "expected either path or folders in data");
  }
  if (is_shared && building.places.given(from.data(), "size"))
    building.refuse(
        from.data(), "size",
        "size is given with data.of; expected size only in the service that data.of refers to");
  if (is_shared) return {};
  if (path.empty()) return {.path = "data", .megabytes = from.data().size()};
  if (path.starts_with("./")) path.erase(0, 2);
  if (path.ends_with('/')) path.pop_back();
  const bool absolute = path.starts_with('/');
  const std::string parts = (absolute ? "" : "/") + path + "/";
  const auto has = [&](const char* text) { return parts.find(text) != std::string::npos; };
  if (has("//") || has("/./") || has("/../") || has(":") || path == "stdout" || path == "stderr" ||
      (!absolute && path.find('/') != std::string::npos)) {
    building.refuse(from.data(), "path",
                    "path is " + quote_input(from.data().path()) +
                        "; expected an absolute path such as /var/lib/db, or the name of a new "
                        "folder in the sandbox");
  }
  return {.path = path, .megabytes = from.data().size()};
}

std::string role_of_data(const scenario::ServiceOrJob& from, const std::string& space,
                         const Building& building) {
  if (from.role() != "*") return from.role();
  if (building.places.given(from, "role")) {
    building.refuse(from, "role", "role is '*', which cannot have data; expected another role");
  } else if (space.empty()) {
    building.refuse(from, "data",
                    "data needs a role; expected role in " + quote_input(from.name()) +
                        ", or a namespace, whose name is then the role");
  }
  return space;
}

void add_templates(const scenario::ServiceOrJob& from, const Building& building,
                   services::TaskSpec& task) {
  std::set<std::string> taken{"", ".", "..", "stdout", "stderr", task.data.folder()};
  for (const services::NamedText& file : task.files) {
    taken.insert(file.name);
    if (task.data.empty() || file.name != task.data.folder()) continue;
    building.refuse(from, "files",
                    "the data volume is at " + quote_input(file.name) +
                        " in the sandbox; expected another name for the file");
  }
  for (const scenario::Template& one : from.templates()) {
    const std::string name = one.file().substr(one.file().rfind('/') + 1);
    if (!taken.insert(name).second) {
      building.refuse(
          one, "file",
          "the name " + quote_input(name) +
              " is already used in the sandbox; expected a different file name for the template");
    }
    task.templates.push_back({.file = {.name = name, .source = one.file()},
                              .services = sorted_names(one.services()),
                              .signal = build_signal(one, building)});
  }
}

void check_combinations(const scenario::ServiceOrJob& from, const services::Terms& terms,
                        const Building& building) {
  if (terms.job) return check_job_combinations(from, terms, building);
  for (const std::string key : {"data", "spread"}) {
    if (!terms.everywhere || !building.places.given(from, key)) continue;
    building.refuse(
        from, key,
        key + " is given with instances: all; expected a number of instances, or no " + key);
  }
}

void check_uses(const scenario::Scenario& from, const Building& building) {
  std::map<std::string, const scenario::ServiceOrJob*> jobs;
  for (const scenario::ServiceOrJob& job : from.jobs()) jobs[job.name()] = &job;
  auto all = jobs;
  for (const scenario::ServiceOrJob& service : from.services()) all[service.name()] = &service;
  for (const auto& [name, one] : all) {
    for (int i = 0; i < one->uses_size(); ++i) {
      const std::string& used = one->uses(i);
      if (!jobs.contains(used)) continue;
      return building.findings.refuse(
          building.places.of_item(*one, "uses", i),
          quote_input(used) +
              " is a job, which has no address; expected jobs to be listed in depends_on");
    }
  }
  std::set<std::string> path;
  while (!all.empty()) check_dependency_cycle(all.begin()->second->name(), all, path, building);
}

void warn_of_absent_services(const scenario::Scenario& from, const Building& building) {
  std::set<std::string> present;
  for (const scenario::ServiceOrJob& service : from.services()) present.insert(service.name());
  const auto check = [&](const auto& names, TextPlace place, const std::string& effect) {
    for (const std::string& name : names) {
      if (present.contains(name)) continue;
      building.findings.warn(place, "the file has no service " + quote_input(name) + ", so " +
                                        effect + " in a simulation");
    }
  };
  for (const bool job : {false, true}) {
    for (const scenario::ServiceOrJob& one : job ? from.jobs() : from.services()) {
      check(one.uses(), building.places.of(one, "uses"), quote_input(one.name()) + " never starts");
      for (const scenario::Template& file : one.templates()) {
        check(file.services(), building.places.of(file, "services"),
              "the template gets no addresses for it");
      }
    }
  }
}

}  // namespace meseta
