// A StackFile is a services file that has been read for a real cluster, together with the secrets,
// files and templates that it refers to. It is self-contained: it depends neither on those files
// nor on the current folder.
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
  // The services file. From `file` and `sources`, a master can build the same services as `stack`.
  ServicesFile file;
  // The contents of the files that the services refer to. Files for listings are not included.
  SourceTexts sources;
  std::string folder;
  // Notes for the user about settings in the file that `meseta up` ignores or changes.
  std::vector<std::string> notes;
  // The original text of a Compose file, or empty if the input was already a services file.
  std::string compose_text = {};
  // Problems found by the Compose conversion that do not apply if the cluster already has the data.
  // Each problem's text maps to the volume mount whose existence resolves the problem.
  std::multimap<std::string, convert::Conversion::Exemption> curable_problems = {};
  // All problems that prevent the Compose file from working, if at least one of them is not in
  // `curable_problems`. In that case `stack` is empty.
  std::vector<std::string> problems = {};
  // The inputs besides the file itself, such as override files. See convert::Conversion.
  std::vector<std::string> further_inputs = {};
  // True if the Compose file was read without other Compose files. See ComposeChoice::single_file.
  bool is_single_file = false;
};

// The options for converting a Compose file, mainly the choice of its namespace.
struct ComposeChoice {
  // The namespace from --namespace or MESETA_NAMESPACE, or empty. It is also used as the project
  // name.
  std::string named_space;
  // The login's namespace, which is used if the file sets no project name. If it is empty, the name
  // of the file's folder is used.
  std::string login_space;
  // Whether the conversion includes the project. It is false for a master older than 0.4.0.
  bool with_project = true;
  bool single_file =
      false;  // True to read the file as release 0.3.0 did, without other Compose files.
};

// If `file.text` is a Compose file, converts it and replaces `file.text` with the resulting
// services file.
[[nodiscard]] Result<convert::Conversion> convert_if_compose(ServicesFile& file,
                                                             const ComposeChoice& choice);
// Prints each of `problems`, the reasons why a Compose file would not work, and returns an error.
// Succeeds if there are no obstacles.
[[nodiscard]] Result<void> refuse_problems(const std::string& file,
                                           const std::vector<std::string>& problems);

// Reads a services file or a Compose file. If `file.text` is empty, the text is read from the path
// `file.name`.
[[nodiscard]] Result<StackFile> read_stack_file(ServicesFile file,
                                                const ComposeChoice& choice = {});
// These are the two steps of read_stack_file(). read_with_problems() returns the obstacles in its
// result, and without_problems() prints them and turns them into an error.
[[nodiscard]] Result<StackFile> read_with_problems(ServicesFile file, const ComposeChoice& choice);
[[nodiscard]] Result<StackFile> without_problems(Result<StackFile> read);
[[nodiscard]] Result<services::Stack> read_stack(const std::string& path,
                                                 const std::vector<std::string>& overrides);
// Returns the absolute path that identifies the file across runs of `meseta up`, or an empty string
// if the file is a pipe.
[[nodiscard]] std::string origin_of_stack(const std::string& path);

}  // namespace meseta::cli
