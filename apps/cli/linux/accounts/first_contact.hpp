// The first contact is how the holder of a token finds out that a master is of the token's cluster.
//
// It asks for the authority without trust and without a secret, and compares the fingerprint. Each
// later request verifies the master by that authority.
#pragma once

#include <cstdint>
#include <string>

#include "backends/linux/accounts/machine_folder.hpp"
#include "backends/linux/accounts/token.hpp"
#include "cli/flags/flags.hpp"

namespace meseta::cli {

struct FirstContact {
  std::string master;     // The one that has answered.
  std::string authority;  // Its certificate.
  accounts::StoreKind store = accounts::StoreKind::Folder;
  std::int64_t clock_lead = 0;  // Seconds by which this machine is ahead of the master.
  // A master of an earlier release leaves these two empty.
  std::string etcd_version = {};
  std::string private_range = {};

  [[nodiscard]] Result<void> check_clock(std::int64_t seconds_max) const;
};

// The flag that replaces the addresses in a token.
[[nodiscard]] Flag token_master_flag();
// The argument of the command. `-` stands for the standard input.
[[nodiscard]] Result<accounts::Token> token_in(const Flags& flags);

[[nodiscard]] Result<FirstContact> contact_cluster(const accounts::Token& token);

// The same with one master, and the fingerprint of the authority.
[[nodiscard]] Result<FirstContact> contact_master(const std::string& address,
                                                  const std::string& fingerprint);

}  // namespace meseta::cli
