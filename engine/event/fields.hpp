// visit_fields is the one list of a message type's fields, from which all its forms are derived.
//
// The forms are the digest (here), the encoding of histories, stores and the wire (encoder.hpp) and
// the text of transcripts (print.hpp). As there is a single list, they can never disagree about the
// content of an event.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <variant>
#include <vector>

#include "engine/base/digest.hpp"
#include "engine/base/id.hpp"
#include "engine/base/ref.hpp"
#include "engine/base/text.hpp"
#include "engine/base/visit_since.hpp"
#include "engine/event/word.hpp"

namespace meseta {

// Version of histories, stores and messages. All from kOldestEncoding on can be read and written.
inline constexpr std::uint32_t kEncoding = 12;
inline constexpr std::uint32_t kOldestEncoding = 4;
inline constexpr std::uint32_t kClusterIdsEncoding = 8;   // From then on ids name their cluster.
inline constexpr std::uint32_t kPrioritiesEncoding = 11;  // With priorities and preemption.

struct AnyVisitor {
  template <class T>
  void operator()(const char*, T&&) const {}
};

template <class T>
concept Visitable = requires(T& value) {
  T::visit_fields(value, AnyVisitor{});
};

// A resizable array, such as std::vector.
template <class T>
concept Sequence = !std::is_same_v<T, std::string> && requires(T & value, std::size_t n) {
  typename T::value_type;
  value.resize(n);
  value.begin();
  value.end();
};

template <class T>
Digest digest_of(const T& value);

class Folder {
 public:
  explicit Folder(Digest& digest) : digest_(digest) {}

  template <class T>
  void operator()(const char*, const T& value) {
    fold(value);
  }

  template <class T>
  void since(std::uint32_t, std::string_view name, const T& value) {
    if (value == T{}) return;
    digest_.fold_bytes(name.data(), name.size());
    fold(value);
  }

  template <class T>
  void fold(const T& value) {
    if constexpr (WordLike<T>) {
      digest_.fold(to_word(value));
    } else if constexpr (Visitable<const T>) {
      T::visit_fields(value, *this);
    } else if constexpr (Sequence<T>) {
      digest_.fold(value.size());
      for (const auto& element : value) fold(element);
    } else {
      fold_special(value);
    }
  }

 private:
  template <class Tag>
  void fold_special(const EpochId<Tag>& id) {
    digest_.fold(id.word());
    if (id.cluster.valid()) digest_.fold(id.cluster.value);
  }
  void fold_special(const Text& text) { digest_.fold(text.digest()); }
  void fold_special(const std::string& text) { digest_.fold_bytes(text.data(), text.size()); }
  void fold_special(const Uuid& uuid) {
    digest_.fold(uuid.high);
    digest_.fold(uuid.low);
  }
  template <class T>
  void fold_special(const std::optional<T>& value) {
    digest_.fold(std::uint64_t{value.has_value()});
    if (value) fold(*value);
  }
  template <class T>
  void fold_special(const Ref<T>& value) {
    digest_.fold(std::uint64_t{static_cast<bool>(value)});
    if (value) digest_.fold(value.digest(first_digest<T>));
  }
  template <class T>
  [[gnu::noinline]] static Digest first_digest(const T& value) {
    return digest_of(value);
  }
  template <class... T>
  void fold_special(const std::variant<T...>& value) {
    digest_.fold(value.index());
    std::visit([this](const auto& held) { this->fold(held); }, value);
  }

  Digest& digest_;
};

template <class T>
Digest digest_of(const T& value) {
  Digest digest;
  Folder(digest).fold(value);
  return digest;
}

}  // namespace meseta
