// visit_fields() is the function with which each message type lists its fields. All representations
// of the message are derived from that one list.
//
// The representations are the digest (this file), the binary encoding for histories, stores and the
// network (encoder.hpp), and the text in transcripts (print.hpp). Because they share one list of
// fields, they always agree on the content of an event.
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

// The current version of the encoding of histories, stores and messages. All versions from
// kOldestEncoding to kEncoding can be read and written.
inline constexpr std::uint32_t kEncoding = 12;
inline constexpr std::uint32_t kOldestEncoding = 4;
// The first version of the encoding in which ids include their cluster.
inline constexpr std::uint32_t kClusterIdsEncoding = 8;
// The first version of the encoding that has priorities and preemption.
inline constexpr std::uint32_t kPrioritiesEncoding = 11;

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
