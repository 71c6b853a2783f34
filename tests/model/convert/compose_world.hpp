// A ComposeWorld is a cluster without processes, and the Compose projects that users deploy to it.
//
// Its ledger records which folder on which disk has the data of each source. After each `up` the
// world compares that with what the containers would mount.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "model/convert/conversion.hpp"
#include "services/change.hpp"
#include "services/state.hpp"

namespace meseta::convert {

struct DrawnMount {
  std::string source;
  std::string target;
  bool read_only = false;
};

struct DrawnService {
  int id = 0;  // It stays when the service is renamed, and names its image.
  std::string name;
  std::vector<DrawnMount> mounts;
  int replicas = 1;  // 0: the file names no number.
  int tag = 1;
};

struct DrawnProject {
  std::string name;
  std::vector<DrawnService> services;
  std::map<std::string, PathContent> laptop;  // For each relative source. Others are missing.
  std::map<std::string, int> gigabytes;       // For each named volume that has a size.
  bool private_network = true;

  [[nodiscard]] std::string text() const;
};

struct Deployment {
  std::string login;          // The namespace of the user's login. Empty: it has none.
  bool is_released = false;   // The conversion of 0.3.0, which writes no project.
  bool is_converted = false;  // The user runs `convert`, and gives the result to `up`.
  std::vector<std::string> overrides;
};

class ComposeWorld {
 public:
  struct Outcome {
    std::string refusal;    // Empty if the file was accepted.
    std::string violation;  // Empty if each folder shows what the ledger says.
    std::vector<std::string> restarted;
    std::vector<std::string> left_behind;
  };

  Outcome up(const DrawnProject& project, const Deployment& how = {});
  // A change that is refused does nothing.
  void change(const DrawnProject& project, const Deployment& how, services::Change::Kind kind,
              const std::string& service);
  // Stores all states as 0.3.0 does, and reads them again.
  void store_as_released();
  [[nodiscard]] bool has_data(const DrawnProject& project, const Deployment& how,
                              const std::string& source) const;

  std::map<std::string, services::State> states;  // By namespace.
  std::vector<std::string> hostnames = {"one"};   // New volumes go to them in turn.

 private:
  using Folder = std::pair<std::string, std::string>;  // A volume's mark, and a folder in it.
  using Identity = std::tuple<std::string, std::string, std::string, std::uint32_t>;
  struct Entry {
    Folder folder;
    int service = 0;  // The id of the service that first showed it.
  };

  [[nodiscard]] std::string settle(const std::string& space);
  [[nodiscard]] bool is_untraceable(const Entry& entry, const DrawnService& service) const;
  [[nodiscard]] std::string audit(const std::string& space, const DrawnProject& project,
                                  const DrawnService& service, const DrawnMount& mount);

  std::map<Identity, Entry> ledger_;
  // For each further replica of the service with this id: the folder of another service that it
  // shows, the name of that service, and whether the mount is read-only.
  std::map<std::pair<Identity, int>, std::tuple<Folder, std::string, bool>> shared_;
  std::map<Folder, Identity> contents_;
  std::set<Folder> unnamed_;  // The folders that only files without a project have mounted.
  std::set<Folder> known_;    // The folders that the state told of before the latest `up`.
  std::size_t volumes_made_ = 0;
};

}  // namespace meseta::convert
