// A Change is a user's request to the scheduler of services, such as `meseta up`, `scale` or
// `restart`. It only modifies the desired state, and does not launch or kill any task itself.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "services/data_transfer.hpp"
#include "services/stack.hpp"

namespace meseta::services {

struct State;

struct Change {
  enum class Kind : std::uint8_t {
    Up,
    Scale,
    Restart,
    Rollback,
    Down,
    Promote,
    DeleteData,
    // Drops the record of a volume whose agent is unavailable, so that the instance gets a new
    // volume.
    ForgetData,
    // ResumeRunning and ResumeStored resume a namespace that was put on hold by a restore from a
    // backup. See reconcile/recovery.hpp.
    ResumeRunning,
    ResumeStored,
    MoveData,  // MoveData, ImportData and ExportData each begin a DataTransfer.
    ImportData,
    ExportData,
  };

  struct Subject {
    std::string name;
    std::uint32_t instances = 0;  // For Scale: the new number of instances.
    // For Restart in a simulation: how the tasks of the new version behave.
    std::optional<Behavior> simulated;
    // For Rollback: the version to return to, or 0 for the last good version.
    std::uint32_t version = 0;
    // The index of the volume that the change applies to. Without a value, a deletion applies to
    // all volumes, and a transfer to the service's only volume.
    std::optional<std::uint32_t> index;
    // For a move or an import: the hostname of the agent that gets the new volume. Empty if the
    // user has named no agent.
    std::string to = {};
    // For an import or an export: a hash of the secret with which the client sends or downloads the
    // archive.
    std::string key = {};
    // For an export: true if the instance keeps running while its data are read.
    bool live = false;
    // For DeleteData and ForgetData: true if the change applies only to old copies, and not to the
    // volumes that instances use.
    bool old = false;
    ArchiveRequest archive = {};

    friend bool operator==(const Subject&, const Subject&) = default;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      visit_all(v, self.name, self.instances, self.simulated);
      visit_for_namespaces(v, self.version, self.index);
      visit_for_copies(v, self.to, self.key, self.live, self.old);
      visit_for_identity(v, self.archive);
    }
  };

  Kind kind = Kind::Up;
  // For Up: the content of the services file. Services that the file does not name stay unchanged.
  Stack stack;
  // For all kinds except Up: the services to change. A Down without subjects removes all services.
  std::vector<Subject> subjects;
  // In a simulation: the time at which the change is made, counted from the start of the run.
  Duration at;

  friend bool operator==(const Change&, const Change&) = default;
  [[nodiscard]] bool transfers() const { return kind >= Kind::MoveData; }
  [[nodiscard]] bool resumes() const {
    return kind == Kind::ResumeRunning || kind == Kind::ResumeStored;
  }

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    visit_all(v, self.kind, self.stack, self.subjects, self.at);
  }
};

// Applies the change to `state` completely, or returns an error and leaves `state` unchanged. On
// success, returns lines of text that tell the user what will happen.
[[nodiscard]] Result<std::string> make_change(const Change& change, State& state);

}  // namespace meseta::services
