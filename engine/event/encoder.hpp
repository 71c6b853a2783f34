// Encoder writes values as bytes, for histories, stores and network messages.
//
// An integer is written as unsigned LEB128. A text is written as its length and its bytes, a
// sequence as its length and its elements, and an optional value as a presence flag and the value.
// A shared object, such as an AgentInfo, is written only once. Its first use is written as `1` and
// its content. A later use is written as `2 + i`, where the object was the i-th of its type. So one
// encoder must write a history from its beginning, and a decoder must read the history from its
// beginning.
#pragma once

#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "engine/base/lookup.hpp"
#include "engine/event/fields.hpp"
#include "engine/event/info.hpp"

namespace meseta {

template <class T>
concept SharedNoun = std::is_same_v<T, AgentInfo> || std::is_same_v<T, FrameworkInfo> ||
    std::is_same_v<T, TaskInfo> || std::is_same_v<T, Resources> ||
    std::is_same_v<T, ExecutorInfo> || std::is_same_v<T, TaskGroup>;

template <template <class> class Table>
using PerNoun = std::tuple<Table<AgentInfo>, Table<FrameworkInfo>, Table<TaskInfo>,
                           Table<Resources>, Table<ExecutorInfo>, Table<TaskGroup>>;

class Encoder {
 public:
  // `encoding` is the version of the encoding to write. Fields that this version does not have are
  // left out.
  explicit Encoder(std::string& bytes, std::uint32_t encoding = kEncoding)
      : bytes_(bytes), encoding_(encoding) {}

  template <class T>
  void operator()(const char*, const T& value) {
    encode(value);
  }

  template <class T>
  void since(std::uint32_t since, const char*, const T& value) {
    if (encoding_ >= since) encode(value);
  }

  template <class T>
  void encode(const T& value) {
    if constexpr (WordLike<T>) {
      put_word(to_word(value));
    } else if constexpr (Visitable<const T>) {
      T::visit_fields(value, *this);
    } else if constexpr (Sequence<T>) {
      put_word(value.size());
      for (const auto& element : value) encode(element);
    } else {
      encode_special(value);
    }
  }

  void put_word(std::uint64_t word);
  void put_bytes(std::string_view bytes);

 private:
  template <class T>
  struct Seen {
    // Maps the address of each written object to its number. `held` keeps the objects alive, so
    // that no address is reused.
    Lookup<std::uint64_t, std::uint64_t> index;
    std::vector<Ref<T>> held;
  };

  template <class Tag>
  void encode_special(const EpochId<Tag>& id) {
    put_word(id.word());
    if (encoding_ >= kClusterIdsEncoding) put_word(id.cluster.value);
  }
  void encode_special(const Text& text) { put_bytes(text.view()); }
  void encode_special(const std::string& text) { put_bytes(text); }
  void encode_special(const Uuid& uuid) {
    put_word(uuid.high);
    put_word(uuid.low);
  }
  template <class T>
  void encode_special(const std::optional<T>& value) {
    put_word(value.has_value() ? 1 : 0);
    if (value) encode(*value);
  }
  template <class... T>
  void encode_special(const std::variant<T...>& value) {
    put_word(value.index());
    std::visit([this](const auto& held) { this->encode(held); }, value);
  }
  template <class T>
  void encode_special(const Ref<T>& value) {
    if (!value) return put_word(0);
    if constexpr (SharedNoun<T>) {
      auto& seen = std::get<Seen<T>>(seen_);
      const auto address = static_cast<std::uint64_t>(reinterpret_cast<std::uintptr_t>(&*value));
      const auto [index, fresh] = seen.index.insert(address, seen.held.size());
      if (!fresh) return put_word(2 + *index);
      seen.held.push_back(value);
    }
    put_word(1);
    encode(*value);
  }

  std::string& bytes_;
  std::uint32_t encoding_;
  PerNoun<Seen> seen_;
};

class Body;

// Writes the content of an event body of any kind. The kind itself is not written.
void encode_body(Encoder& encoder, const Body& body);

}  // namespace meseta
