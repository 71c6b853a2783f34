// CandidateReport is what a master, or a scheduler of services, tells the others in its election.
//
// It is stored as a line of JSON, so later versions can add fields. It must stay the same while
// nothing happens, as etcd keeps each version.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace meseta {

struct CandidateReport {
  std::string address;
  std::string version;
  bool leads = false;
  bool can_write = true;
  bool certificate_ended = false;
  // The agents that ask a standby master for the leader; the leaders that answer a scheduler.
  std::uint32_t reached = 0;
  std::string obstacle;   // Why it does not lead, although it is or was its turn.
  std::uint32_t key = 0;  // SecretsKey::id(). 0 if it has no key, or its release does not tell.
  bool current = true;    // Not stored. False: the reader cannot tell whether the rest still holds.

  bool operator==(const CandidateReport&) const = default;
};

[[nodiscard]] std::string to_string(const CandidateReport& report);
[[nodiscard]] std::optional<CandidateReport> parse_candidate_report(const std::string& text);

}  // namespace meseta
