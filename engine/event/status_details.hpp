// StatusDetails holds the information in a status update other than the task's state.
#pragma once

#include <optional>
#include <utility>

#include "engine/base/id.hpp"
#include "engine/base/ref.hpp"
#include "engine/base/text.hpp"
#include "engine/event/fields.hpp"
#include "engine/event/supervision.hpp"

namespace meseta {

// The details come from a custom executor, or from the checks that the agent runs itself.
struct StatusDetails {
  Text data;  // Data for the framework. It is not repeated in later updates.
  // The task's health, check results and container status, as opaque bytes. They are repeated in
  // later updates.
  Text known;
  // The uuid that the executor gave the update, and that it expects in the acknowledgement.
  Uuid said;
  // The latest result of the health check that the agent runs (see Supervision). It is repeated in
  // later updates.
  std::optional<bool> healthy;
  // The latest result of the status check that the agent runs (see Supervision). It is repeated in
  // later updates.
  CheckResult check;
  friend bool operator==(const StatusDetails&, const StatusDetails&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("data", self.data);
    v("known", self.known);
    v("said", self.said);
    visit_since(7, v, "healthy", self.healthy);
    visit_since(7, v, "check", self.check);
  }
};

// Returns the details that are repeated in later updates, which are all fields except `data` and
// `said`. Returns null if these are all empty.
[[nodiscard]] inline Ref<StatusDetails> lasting(const Ref<StatusDetails>& details) {
  if (!details) return nullptr;
  StatusDetails kept = *details;
  kept.data = Text();
  kept.said = Uuid();
  return kept == StatusDetails() ? nullptr : make_ref(std::move(kept));
}

}  // namespace meseta
