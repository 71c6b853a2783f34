// A StateFolder is the folder in which a scheduler of services keeps its state, and through which
// commands communicate with that scheduler.
//
//     state          StoredServices; replaced as a whole, and synced before any call to the master
//     status         ServicesReport, for `meseta ps` and for commands that wait
//     report         ServicesReport in format 1, the only format that older programs use
//     journal        the Journal of each service; older programs ignore this file
//     conditions     the conditions of each service, and the effects of the latest changes
//     requests/ID    a change that a command requests; kept until its answer is in `state`
//     schedulers     locked for reading by each scheduler, whether it leads or waits
//     daemon*.lock   the lease of the scheduler that leads (election/folder_election.hpp)
//
// Files are used instead of a socket, so that schedulers and commands on several computers need
// only a shared folder. Anyone who can write to the folder can run programs, so only its owner may
// have write access.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/io/os/descriptor.hpp"
#include "engine/base/result.hpp"
#include "services/change_facts.hpp"
#include "services/status.hpp"

namespace meseta {

struct ChangeAnswer {
  std::string request;
  bool refused = false;
  std::string text;
  // The effects of the change on each service. They are stored only in the file `conditions`.
  std::vector<services::ChangeEffect> effects = {};

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    services::visit_all(v, self.request, self.refused, self.text);
  }
};

// Identifies the framework that runs the services, and its cluster.
struct FrameworkRegistration {
  std::string name;
  std::string masters;  // The addresses of the masters, as the user has given them.
  std::string id;  // The framework id. Empty if the framework is not registered with the masters.
  std::vector<Text> roles;  // The roles of the latest subscription that the master has accepted.

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    services::visit_all(v, self.name, self.masters, self.id, self.roles);
  }
};

struct ServicesReport {
  FrameworkRegistration framework;
  bool listings_current = true;  // True if all listings are up to date.
  bool exiting = false;  // True if the scheduler has nothing left to run, and is about to exit.
  std::vector<std::string> problems;
  std::vector<ChangeAnswer> answers;  // The answers to the most recent requests.
  std::vector<services::ServiceStatus> services;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    services::visit_all(v, self.framework, self.listings_current, self.exiting, self.problems,
                        self.answers, self.services);
  }
};

struct StoredServices {
  FrameworkRegistration framework;
  std::vector<ChangeAnswer> answers;
  services::State state;
};

struct ChangeRequest {
  services::Change change;
  services::ChangeFacts facts;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("", self.change);
    v.since(services::kFactsEncoding, "", self.facts);
  }
};

class StateFolder {
 public:
  // Opens an existing state folder. Returns an error if the folder is missing, belongs to another
  // user, or is writable by other users.
  [[nodiscard]] static Result<StateFolder> open(const std::string& path);
  [[nodiscard]] static Result<StateFolder> create(const std::string& path);

  [[nodiscard]] const std::string& path() const { return path_; }
  // Registers the calling process as a scheduler of this folder, for as long as the returned
  // descriptor is open.
  [[nodiscard]] Result<Descriptor> join() const;
  [[nodiscard]] bool has_scheduler() const;
  // Returns true if the running scheduler writes format 1. Such a scheduler receives requests
  // without their ChangeFacts.
  [[nodiscard]] bool has_older_scheduler() const;

  // load() reads the stored state, and report() reads the latest report. Each returns an empty
  // value if its file does not exist yet, and an error if the file is damaged.
  [[nodiscard]] Result<StoredServices> load() const;
  [[nodiscard]] Result<ServicesReport> report() const;
  // store() writes the state, and publish() writes the report. Each skips the write if the contents
  // have not changed since its last write, unless clear_cache() was called in between.
  [[nodiscard]] Result<void> store(const FrameworkRegistration& framework,
                                   const std::vector<ChangeAnswer>& answers,
                                   const services::State& state);
  [[nodiscard]] Result<void> publish(const ServicesReport& report);
  void clear_cache();

  // Writes a request for the scheduler, and returns the id of the request. Returns an error if the
  // running scheduler is too old for a feature that the request uses.
  [[nodiscard]] Result<std::string> submit(const ChangeRequest& request) const;
  // Returns the ids of the pending requests, oldest first.
  [[nodiscard]] std::vector<std::string> requests() const;
  [[nodiscard]] Result<ChangeRequest> request(const std::string& id) const;
  // Removes a request. Returns false if there is no such request.
  bool remove_request(const std::string& id) const;

 private:
  explicit StateFolder(std::string path) : path_(std::move(path)) {}

  std::string path_;
  std::string stored_;
  std::string published_;
  std::string journals_;
  std::string conditions_;
};

}  // namespace meseta
