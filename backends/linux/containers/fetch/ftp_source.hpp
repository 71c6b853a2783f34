// copy_by_ftp() reads a file from a server of FTP, with TLS if the URL begins with `ftps://`.
#pragma once

#include <string>

#include "backends/linux/containers/fetch/arguments.hpp"
#include "backends/linux/containers/fetch/new_file.hpp"
#include "engine/base/result.hpp"

namespace meseta {

// Blocks, within the limits. It makes one attempt.
[[nodiscard]] Result<void> copy_by_ftp(const std::string& url, const FetchLimits& limits,
                                       NewFile& file);

}  // namespace meseta
