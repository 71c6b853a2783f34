// copy_by_ftp() downloads a file from an FTP server. It uses TLS if the URL begins with `ftps://`.
#pragma once

#include <string>

#include "backends/linux/containers/fetch/arguments.hpp"
#include "backends/linux/containers/fetch/new_file.hpp"
#include "engine/base/result.hpp"

namespace meseta {

// Downloads `url` into `file`. It blocks, subject to the timeouts in `limits`, and does not retry.
[[nodiscard]] Result<void> copy_by_ftp(const std::string& url, const FetchLimits& limits,
                                       NewFile& file);

}  // namespace meseta
