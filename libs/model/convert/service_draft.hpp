// A ServiceDraft is a service or a job that is being converted from Compose or Marathon.
//
// The reader of services files validates each value that is added. A value that the reader refuses
// is left out with a note. So converters do not need to know the limits of each key, and their
// result is always a valid services file.
#pragma once

#include <bitset>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/convert/foreign_value.hpp"

namespace meseta::convert {

[[nodiscard]] YamlNode text_node(const std::string& text);
[[nodiscard]] YamlNode list_node(const std::vector<std::string>& texts);
// Returns a YAML map with the given keys and values. Keys whose value is empty are omitted.
[[nodiscard]] YamlNode map_node(const std::vector<std::pair<std::string, std::string>>& texts);

struct DraftEdit;

// Turns `name` into a valid name for a service or a namespace. For example, `My_App` becomes
// `my-app`.
[[nodiscard]] std::string to_valid_name(const std::string& name);
// Splits `text` at each `separator`. Empty parts are kept, so the result has at least one part.
[[nodiscard]] std::vector<std::string> split_text(char separator, const std::string& text);

inline constexpr std::size_t kDraftServicesMax = 1000;

class ServiceDraft {
 public:
  struct Port {
    std::string inner, host, name, protocol;
  };

  ServiceDraft(const std::string& name, bool job, bool is_private = false)
      : node_(map_node({{"name", name}})), job_(job), is_private_(is_private) {}

  [[nodiscard]] const std::string& name() const { return node_.entries.front().value.text; }
  [[nodiscard]] bool is_job() const { return job_; }
  [[nodiscard]] bool is_private() const { return is_private_ && !has("network"); }
  [[nodiscard]] bool has(const std::string& key) const { return node_.find(key) != nullptr; }
  [[nodiscard]] bool has_one_instance() const {
    return !has("instances") || node_.find("instances")->text == "1";
  }

  // Sets the value at `path`, which is a key or a nested key such as `health.grace`. The image or
  // the command must be set before any other key. Returns false if the value is refused, and then
  // adds a note to `from`.
  bool set(const std::string& path, YamlNode value, const ForeignValue& from);
  bool append(const std::string& key, YamlNode item, const ForeignValue& from);
  // Sets `path` to the text of `from`, followed by `unit`. Does nothing unless `from` is a
  // non-empty scalar.
  void copy(const std::string& path, const ForeignValue& from, const std::string& unit = "");
  void set_variable(const std::string& name, const std::string& value, const ForeignValue& from);
  [[nodiscard]] bool has_variable(const std::string& name) const { return names_.contains(name); }
  // Sets the key `sensitive`. The variables in `names` must have been set with set_variable().
  void set_sensitive(std::vector<std::string> names) { sensitive_ = std::move(names); }
  bool add_port(Port port, const ForeignValue& from);
  // Records that, if this service depends on the service `name`, it waits only until `name` runs,
  // and ignores the HEALTHCHECK of that service's image.
  void await_only_start(const std::string& name) { only_started_.insert(name); }

 private:
  friend class StackDraft;

  // Returns true if the reader of services files accepts the edit. Otherwise adds a note to `from`
  // and returns false.
  [[nodiscard]] bool is_valid(const DraftEdit& edit, const ForeignValue& from);
  bool change(const DraftEdit& edit, const ForeignValue& from);

  YamlNode node_;
  bool job_;
  bool is_private_;
  // The number of this service's track in the DraftLog. It is set at the first edit.
  std::optional<std::size_t> track_;
  std::optional<std::size_t> variables_track_;
  std::map<std::string, std::size_t> refusals_;  // The number of refused edits of each key.
  std::size_t number_ = 0;                       // The position of this service in the StackDraft.
  std::vector<std::string> variables_;
  std::set<std::string> names_;  // The names of the variables in `variables_`.
  std::vector<std::string> sensitive_;
  // The names of the services that this service waits for. The value is true for a service in
  // `uses`, and false for a service in `depends_on`.
  std::map<std::string, bool> awaited_;
  std::set<std::string> only_started_;
};

class StackDraft {
 public:
  // A condition that cancels a problem, like Conversion::Exemption. `problem` is the index of
  // the problem in ForeignNotes::problems.
  struct Exemption {
    std::size_t problem;
    std::string service;
    std::string target;
  };

  std::string namespace_name;
  bool private_network = false;
  // The value of the `project` key in the services file. A null node if the file has no such key.
  YamlNode project;
  std::vector<Exemption> exemptions;

  // Returns a valid service name that is derived from `name` and that no service has yet.
  [[nodiscard]] std::string unused_name(const std::string& name) const;
  // Adds a service. `id` is the name that the service has in the Compose or Marathon file.
  void add(const std::string& id, ServiceDraft service);
  [[nodiscard]] ServiceDraft* find(const std::string& id);
  [[nodiscard]] const std::vector<std::string>& ids() const { return ids_; }
  // Makes `service` wait for the service `id`: through `uses` if `wants_address` is true and `id`
  // is not a job, and otherwise through `depends_on`. Returns false and adds a note if `id` is
  // unknown or the dependency would create a cycle.
  bool add_dependency(ServiceDraft& service, const std::string& id, bool wants_address,
                      const ForeignValue& from);

  [[nodiscard]] std::string text() const;

 private:
  // The dependencies of one service. Services are identified here by their position in `ids_`.
  struct Dependencies {
    // The services that this service waits for, directly or indirectly, and this service itself.
    std::bitset<kDraftServicesMax> awaited;
    std::vector<std::size_t> waiters;  // The services that wait directly for this service.
  };

  std::vector<Dependencies> dependencies_;
  std::vector<std::string> ids_;
  std::map<std::string, std::string> names_;      // The name of each service, keyed by its id.
  std::map<std::string, ServiceDraft> services_;  // The services, keyed by name.
};

}  // namespace meseta::convert
