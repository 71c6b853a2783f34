// ComposeData turns the volumes of Compose into `data`.
//
// Services that are connected by common volumes get one persistent volume, with a folder for each.
// The first of them that has one instance has it, and the others name that one. That layout is only
// for new data: the scheduler finds existing data by their sources (services/data_plan.hpp).
#pragma once

#include <map>
#include <string>
#include <vector>

#include "model/convert/service_draft.hpp"

namespace meseta::convert {

class ComposeData {
 public:
  struct Use {
    std::string service;  // Its id in the StackDraft.
    std::string source;   // The name of a volume, or a path that begins with `./`.
    std::string target;
    bool read_only = false;
    ForeignValue from;
    std::string size = {};  // From `x-meseta`. Empty if the file names none.
    // For a local folder that has only placeholders: the item of `mounts` that sends them, which
    // is used if the folder cannot be a volume.
    std::string copy = {};
    std::string name = {};  // The `name` of a volume, which identifies it in place of its key.
  };

  explicit ComposeData(bool with_project) : with_project_(with_project) {}

  void add(Use use);
  // Tells the scheduler the source of a path in the container.
  void describe(const Use& use, ServiceDraft& to, bool is_file = false) const;
  // Records an obstacle that does not hold if the source is a volume in the cluster already.
  void obstruct_unless_deployed(const Use& use, const std::string& why, ServiceDraft& to,
                                StackDraft& stack) const;
  void write_to(StackDraft& stack);

 private:
  [[nodiscard]] std::string group_of(std::string service) const;
  void write_group(const std::vector<const Use*>& uses, StackDraft& stack) const;

  void write_unwritten(const Use& use, bool is_shared, StackDraft& stack) const;
  [[nodiscard]] std::string size_of(const std::vector<const Use*>& uses) const;

  bool with_project_;
  std::vector<Use> uses_;
  std::map<std::string, std::string> first_users_;  // By source.
  std::map<std::string, std::string> joined_;       // For a service, an earlier one of its group.
};

}  // namespace meseta::convert
