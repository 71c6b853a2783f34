// ComposeData turns the volumes of Compose into `data`.
//
// Services that are connected by common volumes get one persistent volume, with a folder for each.
// The first of them that has one instance has it, and the others name that one.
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
  };

  void add(Use use);
  void write_to(StackDraft& stack);

 private:
  [[nodiscard]] std::string group_of(std::string service) const;
  void write_group(const std::vector<const Use*>& uses, StackDraft& stack) const;

  std::vector<Use> uses_;
  std::map<std::string, std::string> first_users_;  // By source.
  std::map<std::string, std::string> joined_;       // For a service, an earlier one of its group.
};

}  // namespace meseta::convert
