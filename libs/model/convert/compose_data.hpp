// ComposeData converts the volumes of a Compose file into the `data` key of services.
//
// Services that are connected through shared Compose volumes form a group. Each group gets one
// persistent volume, with a folder for each Compose volume. The first service of the group that has
// a single instance owns the persistent volume, and the other services refer to that owner. This
// layout applies only to new data: the scheduler finds existing data by their sources
// (services/data/data_plan.hpp).
#pragma once

#include <map>
#include <string>
#include <vector>

#include "model/convert/service_draft.hpp"

namespace meseta::convert {

class ComposeData {
 public:
  struct Use {
    std::string service;  // The id of the service in the StackDraft.
    std::string source;   // The name of a Compose volume, or a local path that begins with `./`.
    std::string target;
    bool read_only = false;
    ForeignValue from;
    // The size that `x-meseta` gives the volume. Empty if the file specifies no size.
    std::string size = {};
    // If the source is a local folder that contains only placeholder files such as `.gitkeep`, this
    // is the item of `mounts` that copies those files into the container. The item is used if the
    // folder cannot become a volume. Empty for other sources.
    std::string copy = {};
    // The value of the volume's `name` key. If it is set, it identifies the volume instead of
    // `source`.
    std::string name = {};
  };

  explicit ComposeData(bool with_project) : with_project_(with_project) {}

  void add(Use use);
  // Adds an item to the service's `compose_volumes`, which tells the scheduler which source is
  // mounted at `use.target`. Does nothing if the master does not support projects.
  void describe(const Use& use, ServiceDraft& to, bool is_file = false) const;
  // Records an obstacle (a problem that blocks deployment) with the text `why`. The obstacle does
  // not apply if the cluster already has a volume for the source of `use`.
  void block_unless_deployed(const Use& use, const std::string& why, ServiceDraft& to,
                             StackDraft& stack) const;
  void write_to(StackDraft& stack);

 private:
  [[nodiscard]] std::string group_of(std::string service) const;
  void write_group(const std::vector<const Use*>& uses, StackDraft& stack) const;

  void write_unwritten_volume(const Use& use, bool is_shared, StackDraft& stack) const;
  [[nodiscard]] std::string size_of(const std::vector<const Use*>& uses) const;

  bool with_project_;
  std::vector<Use> uses_;
  // The first service that mounts each source, keyed by the source.
  std::map<std::string, std::string> first_users_;
  // Links the services that share volumes into groups: maps a service to another service of its
  // group. The links lead to the one service that represents the group.
  std::map<std::string, std::string> group_links_;
};

}  // namespace meseta::convert
