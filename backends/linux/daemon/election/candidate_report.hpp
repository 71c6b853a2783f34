// CandidateReport is the status that a candidate in an election (a master, or a scheduler of
// services) publishes to the other candidates.
//
// It is stored as one line of JSON, so that later versions can add fields. It must not change while
// nothing happens, because etcd keeps every version of a value.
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
  bool certificate_expired = false;
  // For a standby master, the number of agents that are asking it for the leader. For a scheduler
  // of services, 1 if it can reach the leading master, and 0 otherwise.
  std::uint32_t probing_agents = 0;
  // Why the candidate does not lead, although it is or was next in line. Empty if nothing prevents
  // it.
  std::string wait_reason;
  // The SecretsKey::id() of the candidate's key for secrets. It is 0 if the candidate has no key,
  // or runs a release that does not report the key.
  std::uint32_t key = 0;
  // False if the reader cannot tell whether the report is still up to date. The reader sets this
  // field, and it is not stored.
  bool current = true;

  bool operator==(const CandidateReport&) const = default;
};

[[nodiscard]] std::string to_string(const CandidateReport& report);
[[nodiscard]] std::optional<CandidateReport> parse_candidate_report(const std::string& text);

}  // namespace meseta
