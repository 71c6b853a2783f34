// Snapshot records all state that a function of a script can read or change, apart from its
// arguments.
//
// This state consists of the function's upvalues, the globals if the function uses any, the methods
// of strings, and everything that is reachable from these tables and functions. As long as
// is_current() is true, the function gives equal results for equal arguments. A call after which
// is_current() is still true has had no side effects.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "modules/lua/lua_api.hpp"

namespace meseta::lua {

class Snapshot {
 public:
  // The maximum number of values in a snapshot. Comparing more values would take longer than most
  // calls. A table entry counts as two values.
  static constexpr std::size_t kValuesMax = 1000;

  // Takes a snapshot for the function with this reference in the Lua registry. Returns nothing if
  // more than kValuesMax values are reachable from the function.
  [[nodiscard]] static std::optional<Snapshot> of(lua_State* state, int function);

  // Returns true if nothing has changed since the snapshot was taken. A table counts as changed
  // even if only its iteration order has changed.
  [[nodiscard]] bool is_current(lua_State* state) const;

 private:
  struct Value {
    int type = LUA_TNONE;
    bool integer = false;
    // The bits of a number or a boolean, or the address of any other value.
    std::uint64_t bits = 0;

    friend bool operator==(const Value&, const Value&) = default;
  };
  // A value that contains other values: a table, or a function with upvalues.
  struct Holder {
    Value value;
    lua_Integer position = 0;  // The index of the holder in the Lua list `values_ref_`.
    std::size_t end = 0;       // The index in `values_` just after this holder's last value.
  };

  static Value value_at(lua_State* state, int index);

  std::vector<Holder> holders_;
  std::vector<Value> values_;
  // The registry reference of a Lua list with all recorded values. The list keeps them alive, so
  // that no new object can reuse one of their addresses.
  int values_ref_ = LUA_NOREF;
};

}  // namespace meseta::lua
