// A StackFile is a services file that was read for a real cluster, with the secrets, files and
// templates that it names. It does not depend on any of them, nor on the current folder.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/services/common/stack_sources.hpp"
#include "engine/base/result.hpp"
#include "model/convert/conversion.hpp"
#include "model/reader/services_file.hpp"
#include "services/stack.hpp"

namespace meseta::cli {

struct StackFile {
  services::Stack stack;
  // From these a master makes the same services.
  ServicesFile file;
  SourceTexts sources;  // Without those of listings.
  std::string folder;
  std::vector<std::string> notes;  // What `up` leaves out of the file, or changes in it.
  std::string compose_text = {};   // The text before the conversion. Empty for a services file.
  // The obstacles of the conversion that hold unless the cluster has the data already.
  std::multimap<std::string, convert::Conversion::Cure> cures = {};
  // The obstacles if one of them has no cure. `stack` is then empty.
  std::vector<std::string> obstacles = {};
  std::vector<std::string> further_inputs = {};  // As in convert::Conversion.
  bool is_alone = false;                         // As ComposeChoice::alone.
};

// What the command line says about the namespace of a Compose file.
struct ComposeChoice {
  std::string named_space;   // From --namespace or MESETA_NAMESPACE. It also names the project.
  std::string login_space;   // For a file that has no name. Empty: the name of its folder.
  bool with_project = true;  // False for a master before 0.4.0.
  bool alone = false;        // True to read the file as 0.3.0 did, without other Compose files.
};

// If `file.text` is a Compose file, converts it and puts the services file in its place.
[[nodiscard]] Result<convert::Conversion> convert_if_compose(ServicesFile& file,
                                                             const ComposeChoice& choice);
// Prints the obstacles of a Compose file, and returns the error that follows them.
[[nodiscard]] Result<void> refuse_obstacles(const std::string& file,
                                            const std::vector<std::string>& obstacles);

// `file.name` is the path from which the text is read, unless `file.text` has it already.
[[nodiscard]] Result<StackFile> read_stack_file(ServicesFile file,
                                                const ComposeChoice& choice = {});
// These are the two steps of read_stack_file(). Only the second one prints and refuses obstacles.
[[nodiscard]] Result<StackFile> read_with_obstacles(ServicesFile file, const ComposeChoice& choice);
[[nodiscard]] Result<StackFile> without_obstacles(Result<StackFile> read);
[[nodiscard]] Result<services::Stack> read_stack(const std::string& path,
                                                 const std::vector<std::string>& overrides);
// What identifies the file from one `meseta up` to the next. Empty for a pipe.
[[nodiscard]] std::string origin_of_stack(const std::string& path);

}  // namespace meseta::cli
