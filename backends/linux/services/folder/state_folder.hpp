// A StateFolder is where the scheduler of services keeps its state, and where commands reach it.
//
//     state          StoredServices, replaced as a whole, and durable before the master is called
//     status         ServicesReport, for `meseta ps` and for commands that wait
//     report         the same in format 1, which is all that older programs write and read
//     journal        the Journal of each service. Older programs ignore it
//     requests/ID    a change that a command asks for, until its answer is in the state
//     schedulers     locked for reading by each scheduler, whether it leads or waits
//     daemon*.lock   the lease of the scheduler that leads (election/folder_election.hpp)
//
// Files instead of a socket, so that a shared folder is all that schedulers and commands on several
// computers need. Whatever can write to the folder can run programs, so only its owner may.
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
  std::vector<services::ChangeEffect> effects = {};  // Only the file `conditions` has them.

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    services::visit_all(v, self.request, self.refused, self.text);
  }
};

// Which framework of which cluster runs the services.
struct FrameworkRegistration {
  std::string name;
  std::string masters;      // As they were given.
  std::string id;           // Empty: the masters know none.
  std::vector<Text> roles;  // Those of the latest subscription that was accepted.

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    services::visit_all(v, self.name, self.masters, self.id, self.roles);
  }
};

struct ServicesReport {
  FrameworkRegistration framework;
  bool listed = true;  // The listings are current.
  bool ends = false;   // The scheduler has nothing left to run, and is about to end.
  std::vector<std::string> problems;
  std::vector<ChangeAnswer> answers;  // The latest ones.
  std::vector<services::ServiceStatus> services;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    services::visit_all(v, self.framework, self.listed, self.ends, self.problems, self.answers,
                        self.services);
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
  // Refuses a folder that is missing, belongs to another user, or that others can write to.
  [[nodiscard]] static Result<StateFolder> open(const std::string& path);
  [[nodiscard]] static Result<StateFolder> create(const std::string& path);

  [[nodiscard]] const std::string& path() const { return path_; }
  // The calling process counts as a scheduler as long as the result exists.
  [[nodiscard]] Result<Descriptor> join() const;
  [[nodiscard]] bool has_scheduler() const;
  // It writes format 1, and so gets requests without their facts.
  [[nodiscard]] bool has_older_scheduler() const;

  // Both are empty if there is no such file yet. A damaged one is an error.
  [[nodiscard]] Result<StoredServices> load() const;
  [[nodiscard]] Result<ServicesReport> report() const;
  // Both write nothing if it is the same as the last time, since forget().
  [[nodiscard]] Result<void> store(const FrameworkRegistration& framework,
                                   const std::vector<ChangeAnswer>& answers,
                                   const services::State& state);
  [[nodiscard]] Result<void> publish(const ServicesReport& report);
  void forget();

  // Returns the id of the request. Refuses what the scheduler that runs is too old for.
  [[nodiscard]] Result<std::string> submit(const ChangeRequest& request) const;
  // The ids, the oldest first.
  [[nodiscard]] std::vector<std::string> requests() const;
  [[nodiscard]] Result<ChangeRequest> request(const std::string& id) const;
  // False if there is no such request.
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
