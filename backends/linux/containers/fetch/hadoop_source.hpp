// copy_with_hadoop() reads a file from HDFS or an object store by running the installed `hadoop`
// program, which knows the servers and the credentials.
#pragma once

#include <string>
#include <string_view>

#include "backends/linux/containers/fetch/arguments.hpp"
#include "backends/linux/containers/fetch/new_file.hpp"
#include "engine/base/result.hpp"

namespace meseta {

[[nodiscard]] bool is_for_hadoop(std::string_view uri);

// Downloads `uri` into `file`. Blocks until `hadoop` exits or has sent nothing for
// `stall_seconds_max`.
[[nodiscard]] Result<void> copy_with_hadoop(const std::string& uri, const FetchArguments& arguments,
                                            NewFile& file);

}  // namespace meseta
