// parse_acls_json() parses ACLs in the JSON format of the Mesos flag --acls.
//
//     {"permissive": false,
//      "run_tasks": [{"principals": {"values": ["foo", "bar"]}, "users": {"type": "ANY"}}]}
//
// Unknown fields, values of the wrong type, and ACLs that lack their principals or objects are
// errors. Mesos, in contrast, ignores unknown and therefore also misspelt fields. Call
// validate_acls() to check the result.
#pragma once

#include <string_view>

#include "engine/authorizer/acls.hpp"
#include "engine/base/result.hpp"

namespace meseta {

// Parses ACLs and returns them in the order of the text. An error names the byte position, counted
// from 1, and the field, as in `column 17: acls.run_tasks[0].users.type: ...`.
[[nodiscard]] Result<Acls> parse_acls_json(std::string_view text);

// Formats the ACLs as one line of JSON, which parse_acls_json() parses into equivalent ACLs.
[[nodiscard]] std::string acls_json(const Acls& acls);

}  // namespace meseta
