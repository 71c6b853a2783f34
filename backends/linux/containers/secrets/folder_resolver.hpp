// folder_resolver() is the store of secrets in --secrets-dir: each is the file DIR/ROLE/NAME.
//
// The folder of the role `eng/web` is in that of `eng`. So that neither reads the other's secrets,
//
//   1. a name has no slash, and a key is no file but a member of the file's JSON object;
//   2. the folder of a role is no link, and a link in it does not lead out of it;
//   3. hidden files and folders, such as `.git`, are neither secrets nor roles.
#pragma once

#include <memory>
#include <string>

#include "modules/secret_resolver.hpp"

namespace meseta {

// Refused, now and at each use: the folder is missing or open to other users.
[[nodiscard]] Result<std::shared_ptr<const SecretResolver>> folder_resolver(
    const std::string& folder);

}  // namespace meseta
