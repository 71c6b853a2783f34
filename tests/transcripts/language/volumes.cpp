#include "tests/transcripts/language/volumes.hpp"

#include <optional>
#include <string>

#include "engine/base/try.hpp"
#include "engine/resources/text_form.hpp"
#include "tests/transcripts/language/words.hpp"

namespace meseta::transcript {

namespace {

// The text between the first `first` and the following `next`.
std::string_view between(std::string_view text, char first, char next) {
  const std::size_t begin = text.find(first) + 1;
  return text.substr(begin, text.find(next, begin) - begin);
}

bool is_volume(std::string_view entry) { return entry.find(")[") != std::string_view::npos; }

bool is_dynamic(std::string_view entry) { return entry.find('@') != std::string_view::npos; }

// `eng`, or `eng@alice`.
Reservation parse_reservation(std::string_view text) {
  const std::size_t at = text.find('@');
  if (at == std::string_view::npos) return {ReservationType::Static, Text(text), {}, {}};
  return {ReservationType::Dynamic, Text(text.substr(0, at)), Text(text.substr(at + 1)), {}};
}

// Parses the entry without its brackets, and adds their reservation.
Result<Resource> parse_dynamic(std::string_view entry) {
  const std::string name(entry.substr(0, entry.find('(')));
  const auto plain = parse_resources(name + std::string(entry.substr(entry.find(')') + 1)));
  TRY(plain);
  return plain->push_reservation(parse_reservation(between(entry, '(', ')'))).list().front();
}

Result<Resource> parse_volume(std::string_view entry) {
  const auto size = parse_quantity(entry.substr(entry.rfind(':') + 1));
  TRY(size);
  const std::string_view identity = between(entry, '[', ']');
  Disk disk;
  disk.persistence_id = Text(identity.substr(0, identity.find(':')));
  disk.container_path = Text(identity.substr(identity.find(':') + 1));
  const Reservation made = parse_reservation(between(entry, '(', ')'));
  disk.persistence_principal = made.principal;
  Resource volume = Resource::of(KnownName::Disk, *size);
  volume.disk = make_ref(std::move(disk));
  volume.shared = entry.find("<SHARED>") != std::string_view::npos;
  volume.reservations = make_ref(ReservationStack{made});
  return volume;
}

}  // namespace

Result<Resources> parse_with_volumes(std::string_view text) {
  if (text.starts_with('[') || !(is_volume(text) || is_dynamic(text))) {
    return parse_resources(text);
  }
  std::string plain;
  Resources volumes;
  for (const std::string& entry : split(text, ';')) {
    if (!is_volume(entry) && !is_dynamic(entry)) {
      plain += entry + ";";
      continue;
    }
    const auto volume = is_volume(entry) ? parse_volume(entry) : parse_dynamic(entry);
    TRY(volume);
    TRY(validate(*volume));
    volumes.add(*volume);
  }
  auto resources = parse_resources(plain);
  if (resources) *resources += volumes;
  return resources;
}

}  // namespace meseta::transcript
