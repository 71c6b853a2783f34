// Acls holds the operator's access control lists, which say which principals may perform which
// actions on which objects.
//
//     Acl       run_tasks   principals: foo, bar   users: alice
//               action      subjects               objects
//
// authorizer.hpp explains how the lists are evaluated.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "engine/authorizer/action.hpp"
#include "engine/base/text.hpp"

namespace meseta {

// The suffix that makes a role in an ACL match its subroles. `eng/%` matches all roles below `eng`,
// at any depth, but not `eng` itself.
inline constexpr std::string_view kRolesBelow = "/%";

// The principals or the objects of an ACL: either a list of values, or ANY, or NONE.
struct Entity {
  enum class Type : std::uint8_t { Some, Any, None };

  Type type = Type::Some;
  std::vector<Text> values;  // The listed values. They are used only if `type` is Some.

  friend bool operator==(const Entity&, const Entity&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("type", self.type);
    v("values", self.values);
  }
};

struct Acl {
  Action action = Action::RegisterFrameworks;
  Entity principals;
  Entity objects;

  friend bool operator==(const Acl&, const Acl&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("action", self.action);
    v("principals", self.principals);
    v("objects", self.objects);
  }
};

struct Acls {
  bool permissive = true;  // Whether a request is allowed if no ACL matches it.
  std::vector<Acl> list;  // The ACLs in order. For each action, the first ACL that matches decides.

  friend bool operator==(const Acls&, const Acls&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("permissive", self.permissive);
    v("list", self.list);
  }
};

// Returns the name of an ACL's field for use in error messages, such as `acls.run_tasks[2].users`.
// `index` is the ACL's position among the ACLs of that action.
[[nodiscard]] std::string acl_field(std::string_view action, std::size_t index,
                                    std::string_view field);

}  // namespace meseta
