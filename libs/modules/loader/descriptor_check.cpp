#include "modules/loader/descriptor_check.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <optional>
#include <string>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/resources/text_cursor.hpp"
#include "modules/loader/module_call.hpp"

namespace meseta {

namespace {

using ProgramVersion = std::array<std::uint32_t, 3>;

constexpr std::array<std::string_view, 10> kKnownKinds{
    module_kind_of<AllocationPolicy>,    module_kind_of<AuthorizationPolicy>,
    module_kind_of<HttpAuthenticator>,   module_kind_of<IsolatorModule>,
    module_kind_of<ContainerizerModule>, module_kind_of<Hook>,
    module_kind_of<ResourceEstimator>,   module_kind_of<QosController>,
    module_kind_of<AnonymousModule>,     module_kind_of<SecretResolver>};

constexpr const char* kRebuildAdvice = "; build it again with this version of Meseta";

static_assert(std::string_view(kModuleApiMark).ends_with(kModuleApiVersion));

std::optional<ProgramVersion> parse_version(std::string_view text) {
  ProgramVersion version{};
  const char* at = text.data();
  const char* const end = at + text.size();
  for (std::size_t i = 0; i < version.size(); ++i) {
    if (i > 0 && (at == end || *at++ != '.')) return std::nullopt;
    const auto read = std::from_chars(at, end, version[i]);
    if (read.ec != std::errc()) return std::nullopt;
    at = read.ptr;
  }
  return at == end ? std::optional(version) : std::nullopt;
}

Result<void> check_version(const ModuleHead& head, std::string_view own_version) {
  const std::optional<ProgramVersion> built = parse_version(head.program_version);
  if (!built) {
    return refuse("its program version is " + quote_input(head.program_version) +
                  "; expected a version such as " + std::string(own_version));
  }
  const std::optional<ProgramVersion> running = parse_version(own_version);
  CHECK(running.has_value());
  const std::string was = "it was built with Meseta " + std::string(head.program_version);
  const std::string rebuild = "; build it with Meseta " + std::string(own_version);
  if (built > running) return refuse(was + ", which is newer than this program" + rebuild);
  if (head.compatible == nullptr) {
    if (built == running) return {};
    return refuse(was + " and has no compatible()" + rebuild);
  }
  return call_module("compatible()", [&]() -> Result<void> {
    if (head.compatible()) return {};
    return refuse("its compatible() function reports that it cannot run here");
  });
}

}  // namespace

Result<void> check_library_file(std::string_view content) {
  const std::string_view magic(reinterpret_cast<const char*>(&ModuleHead::kMagic),
                               sizeof(ModuleHead::kMagic));
  const std::string_view mark(kModuleApiMark, sizeof(kModuleApiMark));
  const bool has_modules = content.starts_with("\177ELF") && content.contains(magic);
  if (!has_modules || content.contains(mark)) return {};
  return refuse(std::string("it was built for another version of the module API") + kRebuildAdvice);
}

Result<void> check_descriptor(const ModuleHead& head, std::string_view program_version) {
  if (head.magic != ModuleHead::kMagic) return refuse(kNotAModule);
  if (head.api_version == nullptr) return refuse("its descriptor has no api_version");
  if (std::string_view(head.api_version) != kModuleApiVersion) {
    return refuse("it uses API version " + quote_input(head.api_version) +
                  ", but this program uses " + kModuleApiVersion + kRebuildAdvice);
  }
  for (const auto& [field, value] : {std::pair{"program_version", head.program_version},
                                     {"kind", head.kind},
                                     {"author", head.author},
                                     {"description", head.description}}) {
    if (value == nullptr) return refuse(std::string("its descriptor has no ") + field);
  }
  std::string kinds;
  for (const std::string_view kind : kKnownKinds) {
    if (kind == head.kind) return check_version(head, program_version);
    (kinds += kinds.empty() ? "" : ", ") += kind;
  }
  return refuse("it has the unknown kind " + quote_input(head.kind) + "; expected one of " + kinds);
}

}  // namespace meseta
