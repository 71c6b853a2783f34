#include "backends/linux/services/master/services_request.hpp"

#include <algorithm>
#include <filesystem>
#include <map>

#include "backends/linux/containers/common/image_reference.hpp"
#include "backends/linux/containers/common/registry_login.hpp"
#include "backends/linux/services/common/stack_sources.hpp"
#include "backends/linux/services/master/handed_state.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"
#include "model/reader/services_file.hpp"
#include "services/reconcile/registry_logins.hpp"
#include "text/base64.hpp"
#include "text/known_names.hpp"
#include "text/page_values.hpp"

namespace meseta {

namespace {

using ChangeKind = services::Change::Kind;
using PullKind = services::ImageChoice::Kind;

constexpr std::size_t kRequestWordMax = 128;
constexpr std::size_t kHostnameSizeMax = 255;
constexpr std::size_t kRequestTextMax = 4096;
constexpr std::size_t kRequestItemsMax = 10'000;

std::optional<ChangeKind> kind_of_verb(std::string_view verb) {
  static const std::map<std::string_view, ChangeKind> kKinds{
      {"up", ChangeKind::Up},
      {"scale", ChangeKind::Scale},
      {"restart", ChangeKind::Restart},
      {"rollback", ChangeKind::Rollback},
      {"promote", ChangeKind::Promote},
      {"down", ChangeKind::Down},
      {"delete-data", ChangeKind::DeleteData},
      {"forget-data", ChangeKind::ForgetData},
      {"move-data", ChangeKind::MoveData},
      {"import-data", ChangeKind::ImportData},
      {"export-data", ChangeKind::ExportData},
      {"resume", ChangeKind::ResumeStored}};
  const auto found = kKinds.find(verb);
  return found == kKinds.end() ? std::nullopt : std::optional(found->second);
}

// Reads and validates the keys of one JSON object. finish() returns the first error, or an error
// for any key in the object that was never read.
class RequestKeys {
 public:
  explicit RequestKeys(Json object, std::string place = "")
      : object_(object), place_(std::move(place)) {}

  void expect(bool holds, const std::string& key, const std::string& what) {
    if (!holds && result_) result_ = refuse(place_ + key + ": expected " + what);
  }
  std::optional<Json> value(const std::string& key) {
    known_.push_back(key);
    return json_at(object_, key);
  }
  std::string text(const std::string& key, std::size_t size_max = kRequestTextMax) {
    const auto found = value(key);
    expect(!found || found->is_string(), key, "a text");
    std::string text = text_in(object_, key);
    expect(text.size() <= size_max, key, "at most " + std::to_string(size_max) + " bytes");
    return text;
  }
  std::string word(const std::string& key) {
    std::string word = text(key, kRequestWordMax);
    const auto is_plain = [](unsigned char c) {
      return std::isalnum(c) != 0 || c == '-' || c == '_' || c == '.';
    };
    expect(std::all_of(word.begin(), word.end(), is_plain), key,
           "letters, digits, '-', '_' and '.'");
    return word;
  }
  bool flag(const std::string& key) {
    const auto found = value(key);
    expect(!found || found->is_bool(), key, "true or false");
    return is_set(object_, key);
  }
  std::optional<std::uint32_t> number(const std::string& key, std::uint32_t highest) {
    const auto found = value(key);
    if (!found) return std::nullopt;
    std::uint64_t number = 0;
    expect(found->get(number) == simdjson::SUCCESS && number <= highest, key,
           "a whole number from 0 to " + std::to_string(highest));
    return static_cast<std::uint32_t>(number);
  }
  std::vector<Json> list(const std::string& key) {
    const auto found = value(key);
    const bool fits = !found || (found->is_array() &&
                                 found->get_array().value_unsafe().size() <= kRequestItemsMax);
    expect(fits, key, "a list of at most " + std::to_string(kRequestItemsMax) + " items");
    return fits ? list_in(object_, key) : std::vector<Json>();
  }
  [[nodiscard]] Result<void> finish() const {
    simdjson::dom::object members;
    if (object_.get(members) != simdjson::SUCCESS) return refuse(place_ + "expected an object");
    for (const auto member : members) {
      if (std::find(known_.begin(), known_.end(), member.key) != known_.end()) continue;
      const std::string key(member.key.substr(0, kRequestWordMax));
      return refuse(place_ + "unknown key " + quote_input(key) + known_names(key, known_, "none"));
    }
    return result_;
  }

 private:
  Json object_;
  std::string place_;
  std::vector<std::string> known_;
  Result<void> result_;
};

Result<RequestKeys> keys_of_body(simdjson::dom::parser& parser, const std::string& body) {
  Json object;
  if (parser.parse(body).get(object) == simdjson::SUCCESS) return RequestKeys(object);
  return refuse("the body is not JSON; expected an object");
}

services::ArchiveRequest read_import_keys(RequestKeys& keys) {
  constexpr std::size_t kFolderSizeMax = 255;
  services::ArchiveRequest archive{
      .megabytes = keys.number("megabytes", UINT32_MAX).value_or(0),
      .part = {.folder = keys.text("folder", kFolderSizeMax), .from = keys.text("from")}};
  const auto& [folder, from] = archive.part;
  keys.expect(!folder.starts_with('.') && folder.find('/') == std::string::npos &&
                  folder.find('\0') == std::string::npos,
              "folder", "a name that has no slash and does not begin with a dot");
  keys.expect(!from.starts_with('/') && from.find('\0') == std::string::npos, "from",
              "a relative path");
  return archive;
}

Result<services::Change::Subject> read_change_subject(Json item, ChangeKind kind) {
  if (item.is_string() && kind != ChangeKind::Scale) {
    return services::Change::Subject{.name = value_text(item).substr(0, kRequestWordMax)};
  }
  RequestKeys keys(item, "services: ");
  services::Change::Subject subject{.name = keys.text("name", kRequestWordMax)};
  keys.expect(!subject.name.empty(), "name", "a service name");
  if (kind == ChangeKind::Scale) {
    const auto instances = keys.number("instances", services::kInstancesMax);
    keys.expect(instances.has_value(), "instances", "a number");
    subject.instances = instances.value_or(0);
  } else if (kind == ChangeKind::Rollback) {
    subject.version = keys.number("version", UINT32_MAX).value_or(0);
  } else if (kind == ChangeKind::DeleteData || kind == ChangeKind::ForgetData) {
    subject.index = keys.number("index", services::kInstancesMax);
    subject.old = keys.flag("old");
  } else if (kind >= ChangeKind::MoveData) {
    subject.index = keys.number("index", services::kInstancesMax);
    if (kind == ChangeKind::MoveData) subject.to = keys.text("to", kHostnameSizeMax);
    if (kind != ChangeKind::MoveData) subject.key = keys.word("key");
    if (kind == ChangeKind::ImportData) subject.archive = read_import_keys(keys);
    if (kind == ChangeKind::ExportData) {
      subject.archive.old_copy = keys.text("copy");
      subject.live = keys.flag("live") || !subject.archive.old_copy.empty();
    }
  }
  TRY(keys.finish());
  return subject;
}

Result<void> read_change_subjects(RequestKeys& keys, services::Change& change) {
  for (const Json item : keys.list("services")) {
    auto subject = read_change_subject(item, change.kind);
    TRY(subject);
    change.subjects.push_back(*std::move(subject));
  }
  const bool down = change.kind == ChangeKind::Down;
  keys.expect(change.subjects.empty() == (down && keys.flag("all")), "services",
              down ? "either a list of services or \"all\": true" : "at least one service");
  return keys.finish();
}

Result<services::ChangeFacts::Image> read_chosen_image(Json item) {
  RequestKeys keys(item, "images: ");
  services::ChangeFacts::Image image{keys.text("service"), keys.text("name")};
  keys.expect(!image.service.empty() && !image.name.empty(), "service and name", "both to be set");
  const std::string pull = keys.text("pull");
  keys.expect(pull.empty() || pull == "always" || pull == "missing", "pull", "always or missing");
  if (!pull.empty()) image.choice.kind = pull == "always" ? PullKind::Tag : PullKind::Kept;
  if (const std::string digest = keys.text("digest"); !digest.empty()) {
    const std::string none = "none.invalid";
    const auto pinned = parse_image_reference(image.name + "@" + digest, none);
    keys.expect(pinned.has_value(), "digest",
                "sha256: followed by 64 hex digits, and an image name without a digest");
    keys.expect(pull != "missing", "digest", "no digest when pull is set to 'missing'");
    image.choice = {PullKind::Digest, digest, pinned && pinned->registry == none};
  }
  TRY(keys.finish());
  return image;
}

SourceTexts read_sent_files(RequestKeys& keys) {
  SourceTexts texts;
  const auto files = keys.value("files");
  if (!files) return texts;
  keys.expect(files->is_object(), "files", "an object");
  for (const auto& [path, sent] : members_in(*files, "")) {
    std::optional<std::string> text;
    if (sent.is_string()) text = value_text(sent);
    if (sent["base64"].is_string()) text = from_base64(text_in(sent, "base64"));
    keys.expect(text.has_value(), "files", "a string, or an object with base64, for each path");
    texts[path] = text.value_or("");
  }
  return texts;
}

// Parses a login for an image registry, and adds it to the services that it names. Error messages
// never quote a value, because the value may be the secret.
Result<void> read_sent_login(Json item, services::Stack& stack) {
  RequestKeys keys(item, "logins: ");
  const auto registry = parse_registry(keys.text("registry"));
  keys.expect(registry && registry->find('/') == std::string::npos, "registry",
              "a host such as registry.example:5000");
  const RegistryLogin login{
      .basic = keys.text("auth", services::kLoginBytesPerServiceMax),
      .token = keys.text("identitytoken", services::kLoginBytesPerServiceMax)};
  const auto is_visible = [](char c) { return '!' <= c && c <= '~'; };
  keys.expect(!login.empty() && std::ranges::all_of(login.basic + login.token, is_visible),
              "auth or identitytoken", "printable ASCII without spaces");
  const std::vector<Json> names = keys.list("services");
  keys.expect(!names.empty(), "services", "at least one service");
  TRY(keys.finish());
  const std::string secret = login_entry(login);
  for (const Json name : names) {
    const auto spec =
        std::ranges::find(stack.services, value_text(name), &services::ServiceSpec::name);
    if (spec == stack.services.end())
      return refuse("logins: services: expected names of services or jobs in the file");
    std::size_t bytes = secret.size();
    for (const services::RegistryLogin& other : spec->logins) bytes += other.secret.size();
    if (spec->logins.size() == services::kLoginsPerServiceMax ||
        bytes > services::kLoginBytesPerServiceMax)
      return refuse("logins: '" + spec->name + "' has too many logins, or its logins are too long");
    spec->logins.push_back({*registry, secret});
  }
  return {};
}

Result<void> read_sent_stack(RequestKeys& keys, const std::string& space,
                             ServicesRequest& request) {
  const std::filesystem::path path = keys.text("path");
  ServicesFile file{.name = path.empty() ? "file" : path.string(),
                    .text = keys.text("file", SIZE_MAX),
                    .namespace_name = space};
  keys.expect(!file.text.empty(), "file", "the text of a services file");
  for (const Json item : keys.list("set")) {
    keys.expect(item.is_string(), "set", "strings such as services.web.instances=5");
    file.overrides.push_back(value_text(item));
  }
  const SourceTexts texts = read_sent_files(keys);
  request.dry_run = keys.flag("dry_run");
  const std::vector<Json> logins = keys.list("logins");
  const bool forgets_logins = keys.flag("forget_logins");
  keys.expect(logins.empty() || !forgets_logins, "logins", "no logins when forget_logins is set");
  TRY(keys.finish());
  auto stack = parse_stack(file);
  TRY(stack);
  for (const Json item : logins) TRY(read_sent_login(item, *stack));
  for (services::ServiceSpec& spec : stack->services) {
    if (forgets_logins) spec.logins = services::removal_of_logins();
  }
  const std::string folder = path.is_absolute() ? path.parent_path().string() : "";
  if (const auto whole = load_service_sources(*stack, sources_among(texts, folder)); !whole) {
    return refuse(file.name + ": " + whole.error().message);
  }
  request.has_listings = stack->listings && !stack->listings->empty();
  stack->listings.reset();
  request.change.stack = *std::move(stack);
  return {};
}

Result<void> read_handover(RequestKeys& keys, ServicesRequest& request) {
  Adoption handed{keys.text("framework_id"), keys.text("framework_name")};
  keys.expect(!handed.framework_id.empty(), "framework_id", "a framework id");
  const auto encoding = keys.number("encoding", UINT32_MAX);
  const auto bytes = from_base64(keys.text("state", SIZE_MAX));
  keys.expect(bytes.has_value(), "state", "base64");
  request.dry_run = keys.flag("dry_run");
  TRY(keys.finish());
  auto state = read_handed_state(bytes.value_or(""), encoding.value_or(0));
  if (!state) return refuse("the state is invalid: " + state.error().message);
  handed.state = *std::move(state);
  request.handed = std::move(handed);
  return {};
}

bool has_digest(const std::string& image) { return image.find('@') != std::string::npos; }

}  // namespace

bool is_services_verb(std::string_view verb) { return verb == "handover" || kind_of_verb(verb); }

Result<ServicesRequest> read_services_request(const std::string& space, std::string_view verb,
                                              const std::string& body) {
  simdjson::dom::parser parser;
  auto keys = keys_of_body(parser, body);
  TRY(keys);
  ServicesRequest request;
  const auto kind = kind_of_verb(verb);
  if (!kind) {
    TRY(read_handover(*keys, request));
    return request;
  }
  request.change.kind = *kind;
  request.id = keys->word("request_id");
  request.user = keys->text("user", kRequestWordMax);
  const auto is_odd = [](unsigned char c) { return c < ' ' || c == '/' || c == ':'; };
  keys->expect(std::none_of(request.user.begin(), request.user.end(), is_odd), "user",
               "a user name");
  if (kind == ChangeKind::Up || kind == ChangeKind::Restart) {
    for (const Json item : keys->list("images")) {
      auto image = read_chosen_image(item);
      TRY(image);
      request.facts.images.push_back(*std::move(image));
    }
  }
  if (request.change.resumes()) {
    const std::string with = keys->text("with");
    keys->expect(with == "running" || with == "stored", "with", "running or stored");
    if (with == "running") request.change.kind = ChangeKind::ResumeRunning;
    TRY(keys->finish());
    return request;
  }
  TRY(kind == ChangeKind::Up ? read_sent_stack(*keys, space, request)
                             : read_change_subjects(*keys, request.change));
  return request;
}

Result<ListingClaim> read_listing_claim(const std::string& body) {
  simdjson::dom::parser parser;
  auto keys = keys_of_body(parser, body);
  TRY(keys);
  ListingClaim claim{keys->word("client"), keys->text("seen"), keys->text("applied"),
                     keys->text("problem")};
  keys->expect(!claim.client.empty(), "client", "a name");
  TRY(keys->finish());
  return claim;
}

bool pulls_if_missing(const std::string& image, const services::ImageChoice& choice) {
  return choice.kind == PullKind::Kept && !has_digest(image);
}

void complete_images(ServicesRequest& request, const services::State& state) {
  std::map<std::pair<std::string, std::string>, services::ImageChoice> given;
  for (const auto& one : std::exchange(request.facts.images, {})) {
    given[{one.service, one.name}] = one.choice;
  }
  const auto choose = [&](const std::string& name, const std::string& image) {
    if (image.empty()) return;
    services::ImageChoice choice = given[{name, image}];
    if (choice.kind == PullKind::None) {
      const services::Service* const service = state.find(name);
      const bool kept =
          service != nullptr && pulls_if_missing(service->target.task.image, service->target.image);
      choice.kind = kept ? PullKind::Kept : PullKind::Tag;
    }
    if (has_digest(image)) choice.kind = PullKind::Kept;
    request.facts.images.push_back({name, image, choice});
  };
  for (const auto& spec : request.change.stack.services) choose(spec.name, spec.task.image);
  if (request.change.kind != ChangeKind::Restart) return;
  for (const auto& subject : request.change.subjects) {
    const services::Service* const service = state.find(subject.name);
    if (service != nullptr) choose(subject.name, service->target.task.image);
  }
}

}  // namespace meseta
