// A ServiceDraft is a service or a job that is being converted.
//
// The reader of services files sees each value that is added. One that it refuses is left out with
// a note, so converters need not know the bounds, and their result can be read.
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
// Without the keys whose texts are empty.
[[nodiscard]] YamlNode map_node(const std::vector<std::pair<std::string, std::string>>& texts);

struct DraftEdit;

// `My_App` becomes `my-app`.
[[nodiscard]] std::string label_like(const std::string& name);
// With the empty ones.
[[nodiscard]] std::vector<std::string> parts_between(char separator, const std::string& text);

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

  // `path` is a key, or two as in `health.grace`. Image or command must be first. False: left out.
  bool set(const std::string& path, YamlNode value, const ForeignValue& from);
  bool append(const std::string& key, YamlNode item, const ForeignValue& from);
  // Does nothing unless `from` is a text.
  void copy(const std::string& path, const ForeignValue& from, const std::string& unit = "");
  void set_variable(const std::string& name, const std::string& value, const ForeignValue& from);
  [[nodiscard]] bool has_variable(const std::string& name) const { return names_.contains(name); }
  // Sets the key `sensitive`, whose variables must have been set.
  void set_sensitive(std::vector<std::string> names) { sensitive_ = std::move(names); }
  bool add_port(Port port, const ForeignValue& from);
  // If the service depends on the one with this name, that one need only have started.
  void await_only_start(const std::string& name) { only_started_.insert(name); }

 private:
  friend class StackDraft;

  // Returns true if the reader accepts the edit, and otherwise makes a note.
  [[nodiscard]] bool is_valid(const DraftEdit& edit, const ForeignValue& from);
  bool change(const DraftEdit& edit, const ForeignValue& from);

  YamlNode node_;
  bool job_;
  bool is_private_;
  std::optional<std::size_t> track_;  // In the DraftLog, once there has been an edit.
  std::optional<std::size_t> track_of_variables_;
  std::map<std::string, std::size_t> refusals_;  // The number of refused edits of each key.
  std::size_t number_ = 0;                       // Its position in the StackDraft.
  std::vector<std::string> variables_;
  std::set<std::string> names_;  // The names of `variables_`.
  std::vector<std::string> sensitive_;
  std::map<std::string, bool> awaited_;  // True: it is also used.
  std::set<std::string> only_started_;
};

class StackDraft {
 public:
  // As Conversion::Cure, for the obstacle with this index in ForeignNotes.
  struct Cure {
    std::size_t obstacle;
    std::string service;
    std::string target;
  };

  std::string space;
  bool private_network = false;
  YamlNode project;  // The value of that key, or null.
  std::vector<Cure> cures;

  // A label like `name` that no service has yet.
  [[nodiscard]] std::string free_name(const std::string& name) const;
  // `id` is its name in the other program.
  void add(const std::string& id, ServiceDraft service);
  [[nodiscard]] ServiceDraft* find(const std::string& id);
  [[nodiscard]] const std::vector<std::string>& ids() const { return ids_; }
  // By `uses` if the address is wanted and there is one, else by `depends_on`. False: left out.
  bool let_wait(ServiceDraft& service, const std::string& id, bool wants_address,
                const ForeignValue& from);

  [[nodiscard]] std::string text() const;

 private:
  // The dependencies of one service. Services are known by their numbers here.
  struct Waiting {
    std::bitset<kDraftServicesMax> awaited;  // Directly or not, with the service itself.
    std::vector<std::size_t> waiters;        // Those that wait directly for the service.
  };

  std::vector<Waiting> waiting_;
  std::vector<std::string> ids_;
  std::map<std::string, std::string> names_;      // By id.
  std::map<std::string, ServiceDraft> services_;  // By name.
};

}  // namespace meseta::convert
