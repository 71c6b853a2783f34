// A DraftLog lets a conversion take linear time, although the reader of services files judges each
// value together with the whole service that it is added to.
//
// 1. In the first run the log accepts and records all edits. Usually the result can be read.
// 2. Otherwise judge() halves the edits of each service until it has found those that are refused.
// 3. The second run gets these verdicts. Once the edits of a service differ from the recorded ones,
//    as they can after a refusal, each further edit of that service is judged by itself.
// 4. Each refusal costs a reading of the service. So once kRefusalsPerKeyMax edits of one key have
//    been refused, the later edits of that key are refused without being judged.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "text/yaml.hpp"

namespace meseta::convert {

inline constexpr std::size_t kRefusalsPerKeyMax = 16;

// A service in a draft, with what the reader must know about it.
struct DraftSubject {
  YamlNode node;
  bool is_job = false;
  bool is_private = false;
  // True if the edits add variables. These do not depend on each other, so `node` stays as it is.
  bool is_for_variables = false;
};

struct DraftEdit {
  enum class Kind : std::uint8_t { Set, Append, AddVariable };

  Kind kind = Kind::Set;
  std::string path;  // A key, two keys as in `health.grace`, or the name of a variable.
  YamlNode value;
  std::string refusal = {};  // Why the reader refuses the edit. Empty: it does not.

  // Returns the key of the service that the edit changes. Each variable counts as a key.
  [[nodiscard]] std::string key() const;
  void apply(YamlNode& service) const;
};

// Returns the value of the key, which is added if the map lacks it.
YamlNode& value_at(YamlNode& map, const std::string& key);
// Returns why the reader refuses the service after these edits, or an empty text. Edits that
// have a refusal are skipped.
[[nodiscard]] std::string refusal_after(const DraftSubject& subject,
                                        std::span<const DraftEdit> edits);

class DraftLog {
 public:
  // Returns the number of the track for the edits of one subject, before the first of them.
  [[nodiscard]] std::size_t begin_track(const DraftSubject& subject);
  // Returns why the edit is refused, an empty text if it is not, or nothing if that is unknown.
  [[nodiscard]] std::optional<std::string> verdict_on(std::size_t track, const DraftEdit& edit);
  // Ends the first run.
  void judge();

 private:
  struct Track {
    DraftSubject start;
    std::vector<DraftEdit> edits = {};
    std::size_t next = 0;  // The edit that the second run is expected to make next.
  };

  std::vector<Track> tracks_;
  std::size_t next_track_ = 0;
  bool is_judged_ = false;
};

}  // namespace meseta::convert
