// Compose values are the forms in which several keys of Compose are written and converted.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "model/convert/service_draft.hpp"

namespace meseta::convert {

[[nodiscard]] std::string lower_case(std::string text);

// Compose also accepts `yes`, `y`, `on` and their opposites. Returns nothing for other texts.
[[nodiscard]] std::optional<bool> compose_flag(const std::string& text);
// Returns true if the value is such a flag and is true. A flag counts as read.
[[nodiscard]] bool is_switched_on(const ForeignValue& from);

// Returns a number of CPUs as services files have it: `.33333` becomes `0.333`, and `0.0` becomes
// `0`.
[[nodiscard]] std::string compose_cpus(std::string text);

// Returns the items of a list, or the value itself if it is a text that is not empty.
[[nodiscard]] std::vector<ForeignValue> text_or_items(const ForeignValue& from);

// Returns `first` if it is given, and then marks `second` as read, as Compose ignores it.
[[nodiscard]] ForeignValue overriding(const ForeignValue& first, const ForeignValue& second);

// NewerKeys writes the keys of a service that masters before 0.4.0 do not know. For such a master
// it rejects each value instead.
class NewerKeys {
 public:
  NewerKeys(ServiceDraft& service, bool are_known) : service_(service), are_known_(are_known) {}

  [[nodiscard]] bool are_known() const { return are_known_; }
  // Both return false if the value is left out.
  bool set(const std::string& path, YamlNode value, const ForeignValue& from) const;
  bool append(const std::string& key, const std::string& item, const ForeignValue& from) const;

 private:
  ServiceDraft& service_;
  bool are_known_;
};

}  // namespace meseta::convert
