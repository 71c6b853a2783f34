// parse_acls_json() is the parser of ACLs in the JSON format of Mesos' flag --acls.
//
//     {"permissive": false,
//      "run_tasks": [{"principals": {"values": ["foo", "bar"]}, "users": {"type": "ANY"}}]}
//
// Unknown fields, values of a wrong type, and ACLs without one of their sides are errors. Mesos
// ignores unknown fields, and so also misspelt ones. Call validate_acls() to check the result.
#pragma once

#include <string_view>

#include "engine/authorizer/acls.hpp"
#include "engine/base/result.hpp"

namespace meseta {

// Errors have the position in bytes from 1 and the field, as in `column 17:
// acls.run_tasks[0].users.type: ...`. The list has the order of the text.
[[nodiscard]] Result<Acls> parse_acls_json(std::string_view text);

// One line that parse_acls_json() reads as ACLs with the same meaning.
[[nodiscard]] std::string acls_json(const Acls& acls);

}  // namespace meseta
