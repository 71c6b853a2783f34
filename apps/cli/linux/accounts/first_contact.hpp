// The first contact is the request with which the holder of a token checks that a master belongs to
// the cluster that issued the token.
//
// The client downloads the certificate of the cluster's certificate authority (CA). It does not
// verify the server for this request, and it sends no secret. It then compares the certificate's
// fingerprint with the fingerprint in the token. All later requests verify the master against that
// CA.
#pragma once

#include <cstdint>
#include <string>

#include "backends/linux/accounts/machine_folder.hpp"
#include "backends/linux/accounts/token.hpp"
#include "cli/flags/flags.hpp"

namespace meseta::cli {

struct FirstContact {
  std::string master;     // The address of the master that answered.
  std::string authority;  // The certificate of the cluster's certificate authority.
  accounts::StoreKind store = accounts::StoreKind::Folder;
  // The number of seconds by which this machine's clock is ahead of the master's clock. It is
  // negative if this machine's clock is behind.
  std::int64_t clock_ahead_seconds = 0;
  // The cluster's etcd version and the address range of its private network. Both fields are empty
  // if the master runs an earlier release that does not report them.
  std::string etcd_version = {};
  std::string private_range = {};

  [[nodiscard]] Result<void> check_clock(std::int64_t seconds_max) const;
};

// Returns the definition of the --master flag, which overrides the master addresses in a token.
[[nodiscard]] Flag token_master_flag();
// Parses the token in the command's argument, or reads it from standard input if the argument is
// `-`. If --master is given, its value replaces the master addresses in the token.
[[nodiscard]] Result<accounts::Token> token_in(const Flags& flags);

[[nodiscard]] Result<FirstContact> contact_cluster(const accounts::Token& token);

// Downloads the CA certificate from the master at `address`. Fails if the fingerprint of the
// certificate differs from `fingerprint`, which means that the master belongs to another cluster.
[[nodiscard]] Result<FirstContact> contact_master(const std::string& address,
                                                  const std::string& fingerprint);

}  // namespace meseta::cli
