// A token request is what `meseta account token` and `meseta machine token` have in common.
#pragma once

#include <string>
#include <vector>

#include "cli/linux/cluster/master_query.hpp"

namespace meseta::cli {

// `uses`: its default, in words.
[[nodiscard]] std::vector<Flag> token_flags(const std::string& uses);

struct TokenRequest {
  std::string key;  // `account` or `role`.
  std::string value;
  std::int64_t seconds = 0;  // 0: the default, as for the next.
  std::uint64_t uses = 0;

  [[nodiscard]] static Result<TokenRequest> of(std::string key, std::string value,
                                               const Flags& flags);
  // Returns the token.
  [[nodiscard]] Result<std::string> send(MasterQuery& master) const;
  // The same as a line for stdout. It says on stderr what to do with it.
  [[nodiscard]] Result<std::string> show(MasterQuery& master) const;
};

// Says so if the cluster has no accounts.
[[nodiscard]] Result<Json> account_answer(const MasterQuery& master, Result<Json> answer);

}  // namespace meseta::cli
