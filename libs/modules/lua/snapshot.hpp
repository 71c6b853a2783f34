// Snapshot is all that a function of a script can read or change, apart from its arguments.
//
// That is its upvalues, with the globals if it names one, the methods of strings, and all that
// these tables and functions hold in turn. While the snapshot is current, equal arguments give
// equal results, and a call that leaves it current has no effect but its result.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "modules/lua/lua_api.hpp"

namespace meseta::lua {

class Snapshot {
 public:
  // Comparing more would take longer than most calls. An entry of a table is two values.
  static constexpr std::size_t kValuesMax = 1000;

  // Of the function with this reference in the registry. No value if it reaches too many values.
  [[nodiscard]] static std::optional<Snapshot> of(lua_State* state, int function);

  // Whether nothing has changed since. A table that has only changed its order counts as changed.
  [[nodiscard]] bool current(lua_State* state) const;

 private:
  struct Value {
    int type = LUA_TNONE;
    bool integer = false;
    std::uint64_t bits = 0;  // Of a number or a boolean, or the address of an object.

    friend bool operator==(const Value&, const Value&) = default;
  };
  // A table, or a function with upvalues.
  struct Holder {
    Value value;
    lua_Integer position = 0;  // In the list `kept_`.
    std::size_t end = 0;       // Of its part of `values_`.
  };

  static Value value_at(lua_State* state, int index);

  std::vector<Holder> holders_;
  std::vector<Value> values_;
  int kept_ = LUA_NOREF;  // A list of all values, so that no other object gets the address of one.
};

}  // namespace meseta::lua
