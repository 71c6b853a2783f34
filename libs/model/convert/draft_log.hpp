// A DraftLog lets a conversion take linear time. Without it, each value that is added to a service
// would have to be validated by running the reader of services files on the whole service.
//
// 1. In the first run of the converter, the log accepts and records all edits. Usually the result
//    is valid, and the conversion is complete.
// 2. Otherwise validate() bisects the edits of each service to find the edits that the reader
// refuses.
// 3. In the second run, the log returns these verdicts. After a refusal, the edits of a service can
//    differ from the recorded edits. From then on, each edit of that service is validated alone.
// 4. Each refusal costs one more parse of the service. So after kRefusalsPerKeyMax edits of one key
//    have been refused, the later edits of that key are refused without validation.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "text/yaml.hpp"

namespace meseta::convert {

inline constexpr std::size_t kRefusalsPerKeyMax = 16;

// A service that is being converted, together with the settings that the reader of services files
// needs to validate it.
struct DraftSubject {
  YamlNode node;
  bool is_job = false;
  bool is_private = false;
  // True if the edits add environment variables. Variables do not depend on each other, so accepted
  // edits need not be applied to `node`.
  bool is_for_variables = false;
};

struct DraftEdit {
  enum class Kind : std::uint8_t { Set, Append, AddVariable };

  Kind kind = Kind::Set;
  // What the edit changes: a key, a nested key such as `health.grace`, or the name of a variable.
  std::string path;
  YamlNode value;
  // The reason why the reader of services files refuses the edit. Empty if the edit is accepted.
  std::string refusal = {};

  // Returns the top-level key of the service that the edit changes. Each environment variable
  // counts as a separate key.
  [[nodiscard]] std::string key() const;
  void apply(YamlNode& service) const;
};

// Returns the value of `key` in `map`. Adds the key first if it is missing.
YamlNode& value_at(YamlNode& map, const std::string& key);
// Applies `edits` to a copy of the service and runs the reader of services files on the result.
// Returns the reader's error, or an empty string if the service is valid. Edits that already have a
// refusal are skipped.
[[nodiscard]] std::string refusal_after(const DraftSubject& subject,
                                        std::span<const DraftEdit> edits);

class DraftLog {
 public:
  // Starts a track, which is the list of edits of one subject, and returns its number for
  // refusal_for(). Call this before the subject's first edit.
  [[nodiscard]] std::size_t begin_track(const DraftSubject& subject);
  // Returns the reason why `edit` is refused, or an empty string if it is accepted. Returns nullopt
  // if the log has no verdict, in which case the caller must validate the edit itself.
  [[nodiscard]] std::optional<std::string> refusal_for(std::size_t track, const DraftEdit& edit);
  // Ends the first run of the converter, and finds out which of the recorded edits are refused.
  void validate();

 private:
  struct Track {
    DraftSubject start;
    std::vector<DraftEdit> edits = {};
    // The index in `edits` of the edit that the second run is expected to make next.
    std::size_t next = 0;
  };

  std::vector<Track> tracks_;
  std::size_t next_track_ = 0;
  bool is_validated_ = false;
};

}  // namespace meseta::convert
