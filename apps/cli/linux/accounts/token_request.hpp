// TokenRequest asks a master for a new token. It is shared by `meseta account token` and `meseta
// machine token`.
#pragma once

#include <string>
#include <vector>

#include "cli/linux/cluster/master_query.hpp"

namespace meseta::cli {

// Returns the definitions of --expires and --uses. `uses` is the text that the help shows as the
// default of --uses.
[[nodiscard]] std::vector<Flag> token_flags(const std::string& uses);

struct TokenRequest {
  // The JSON field that says whom the token is for: `account` for a login token, or `role` for a
  // machine token.
  std::string key;
  std::string value;
  // The lifetime of the token in seconds. 0 means that the master uses its default.
  std::int64_t seconds = 0;
  // How many times the token can be used. 0 means that the master uses its default.
  std::uint64_t uses = 0;

  [[nodiscard]] static Result<TokenRequest> of(std::string key, std::string value,
                                               const Flags& flags);
  // Sends the request to the master and returns the new token.
  [[nodiscard]] Result<std::string> send(MasterQuery& master) const;
  // Sends the request to the master and returns the new token as a line for stdout. Also prints to
  // stderr which command accepts the token, and how often and how long the token can be used.
  [[nodiscard]] Result<std::string> show(MasterQuery& master) const;
};

// Returns `answer`, the master's response to a request about accounts. If the request failed
// because the cluster has no accounts, returns an error that explains this instead.
[[nodiscard]] Result<Json> account_answer(const MasterQuery& master, Result<Json> answer);

}  // namespace meseta::cli
