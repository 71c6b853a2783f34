// A Change is what a user asks of the scheduler of services: `meseta up`, `scale`, `restart`
// and so on. It changes what is wanted, and launches and kills nothing itself.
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
    ForgetData,     // Gives a volume up whose agent is away, so that the instance gets a new one.
    ResumeRunning,  // These two end the hold after a restore, see recovery.hpp.
    ResumeStored,
    MoveData,  // These three begin a DataTransfer.
    ImportData,
    ExportData,
  };

  struct Subject {
    std::string name;
    std::uint32_t instances = 0;         // Of Scale.
    std::optional<Behavior> simulated;   // Of Restart: what the new version does.
    std::uint32_t version = 0;           // Of Rollback. 0: the last good one.
    std::optional<std::uint32_t> index;  // Of a volume. Nothing: all, or the only one.
    std::string to = {};                 // Of a move or an import: a hostname. Empty: any.
    std::string key = {};                // Of an import or an export: see DataTransfer.
    bool live = false;                   // Of an export: the instance runs on.
    bool old = false;                    // Of DeleteData and ForgetData: only old copies.
    ArchiveRequest archive = {};

    friend bool operator==(const Subject&, const Subject&) = default;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      visit_all(v, self.name, self.instances, self.simulated);
      visit_later(v, self.version, self.index);
      visit_for_copies(v, self.to, self.key, self.live, self.old);
      visit_for_identity(v, self.archive);
    }
  };

  Kind kind = Kind::Up;
  Stack stack;                    // Of Up. Services that it does not name stay as they are.
  std::vector<Subject> subjects;  // Of the others. Down without any removes all.
  Duration at;                    // In a simulation: when it is made, from the start.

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

// Makes the whole change, or none of it. Returns what will happen, as lines for the user.
[[nodiscard]] Result<std::string> make_change(const Change& change, State& state);

}  // namespace meseta::services
