// old_acl_fields() finds ACL fields that Mesos has removed. As in Mesos, these fields are accepted
// but have no effect, so that ACLs written for earlier releases still load.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace meseta {

// If `list` is an ACL list that Mesos has removed, such as `get_weights`, returns the name of the
// list to use instead. Otherwise returns an empty string.
[[nodiscard]] std::string_view replacement_of_acl_list(std::string_view list);
// If `side` is a field that Mesos has removed from the ACLs of `list`, such as `resources` in
// `reserve_resources`, returns the name of the field to use instead. Otherwise returns an empty
// string.
[[nodiscard]] std::string_view replacement_of_acl_side(std::string_view list,
                                                       std::string_view side);

// Returns one warning for each removed field in the JSON text, in the form `column 17:
// acls.get_weights: removed from Mesos and without effect; expected view_roles`. Returns an empty
// list for invalid JSON.
[[nodiscard]] std::vector<std::string> old_acl_fields(std::string_view json);

}  // namespace meseta
