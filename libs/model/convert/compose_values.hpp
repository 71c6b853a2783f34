// These helpers read and convert the forms of values that several Compose keys share, such as
// booleans and numbers of CPUs.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "model/convert/service_draft.hpp"

namespace meseta::convert {

[[nodiscard]] std::string lower_case(std::string text);

// Parses a boolean as Compose does: `true`, `yes`, `y` and `on` are true, and `false`, `no`, `n`
// and `off` are false. Returns nullopt for any other text.
[[nodiscard]] std::optional<bool> compose_flag(const std::string& text);
// Returns true if `from` is a Compose boolean that is true. Marks `from` as read if it is any valid
// boolean.
[[nodiscard]] bool is_switched_on(const ForeignValue& from);

// Returns a number of CPUs in the form that services files use, with at most three decimals. For
// example, `.33333` becomes `0.333`, and `0.0` becomes `0`.
[[nodiscard]] std::string compose_cpus(std::string text);

// Returns the items of `from` if it is a list, or `from` itself as the only item if it is a
// non-empty scalar.
[[nodiscard]] std::vector<ForeignValue> text_or_items(const ForeignValue& from);

// Returns `first` if the file sets it, and otherwise `second`. If `first` is set, also marks
// `second` as read, because Compose then ignores `second`.
[[nodiscard]] ForeignValue first_given(const ForeignValue& first, const ForeignValue& second);

// NewerKeys sets the service keys that were added in Meseta 0.4.0. If the master is older
// (`are_known` is false), it leaves out each value with a note instead.
class NewerKeys {
 public:
  NewerKeys(ServiceDraft& service, bool are_known) : service_(service), are_supported_(are_known) {}

  [[nodiscard]] bool are_supported() const { return are_supported_; }
  // set() and append() work like the functions of ServiceDraft with these names. They return false
  // if the value is left out.
  bool set(const std::string& path, YamlNode value, const ForeignValue& from) const;
  bool append(const std::string& key, const std::string& item, const ForeignValue& from) const;

 private:
  ServiceDraft& service_;
  bool are_supported_;
};

}  // namespace meseta::convert
