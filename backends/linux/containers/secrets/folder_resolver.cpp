#include "backends/linux/containers/secrets/folder_resolver.hpp"

#include <fcntl.h>
#include <sys/stat.h>

#include <cerrno>
#include <cstring>
#include <utility>

#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/open_within.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/json_value.hpp"
#include "text/text_encoding.hpp"

namespace meseta {

namespace {

Result<Descriptor> open_secrets(const std::string& path) {
  Descriptor folder(open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  struct stat about {};
  const bool found = folder.get() >= 0 && fstat(folder.get(), &about) == 0;
  if (found && (about.st_mode & S_IRWXO) == 0) return folder;
  const std::string why =
      found ? "it is accessible to all users, and therefore to all tasks; run chmod 700 on it"
            : strerror(errno);
  return refuse("--secrets-dir: " + path + ": " + why);
}

// Opens `path` below `folder`. O_NONBLOCK prevents the open from blocking on a named pipe.
Result<Descriptor> open_among_secrets(const Descriptor& folder, const std::string& path,
                                      std::uint64_t resolve) {
  Descriptor file =
      open_within(folder.get(), path, O_RDONLY | O_NONBLOCK | O_NOCTTY, resolve | RESOLVE_BENEATH);
  if (file.get() >= 0) return file;
  if (errno == ENOENT) return refuse("not in --secrets-dir; expected the file ROLE/NAME there");
  if (errno != ELOOP && errno != EXDEV) return refuse(strerror(errno));
  return refuse(
      "its path goes through a symbolic link that is not allowed; expected only relative links "
      "within the role's folder");
}

Result<std::string> read_secret(const Descriptor& file) {
  struct stat about {};
  if (fstat(file.get(), &about) != 0 || !S_ISREG(about.st_mode))
    return refuse("expected a regular file");
  std::string bytes(kSecretBytesMax + 1, '\0');
  for (std::size_t size = 0; size < bytes.size();) {
    const ssize_t more = ::read(file.get(), bytes.data() + size, bytes.size() - size);
    if (more < 0) return refuse(strerror(errno));
    if (more == 0) return bytes.substr(0, size);
    size += static_cast<std::size_t>(more);
  }
  return refuse("too large; expected at most " + std::to_string(kSecretBytesMax) + " bytes");
}

// Returns the value of `key` in the JSON object `text`. Only the position of a JSON error is
// reported, because the parser's full message quotes the secret text.
Result<std::string> secret_at_key(const std::string& text, const std::string& key) {
  const auto all = parse_json(text);
  if (!all) {
    const std::string& why = all.error().message;
    return refuse("a key can be read only from a JSON file, but this file has invalid JSON at " +
                  why.substr(0, why.find(':')));
  }
  if (all->kind != JsonValue::Kind::Object)
    return refuse("a key can be read only from a file that contains a JSON object");
  const JsonValue* const part = all->find(key);
  if (part == nullptr) return refuse("the file does not contain this key");
  if (part->kind == JsonValue::Kind::String || part->kind == JsonValue::Kind::Number ||
      part->kind == JsonValue::Kind::Bool)
    return part->text;
  return refuse("expected a string, a number, true or false at this key");
}

class FolderResolver final : public SecretResolver {
 public:
  explicit FolderResolver(std::string folder) : folder_(std::move(folder)) {}

  [[nodiscard]] Result<std::string> resolve(const SecretRequest& request) const override {
    if (request.name.find('/') != std::string::npos) return refuse("expected a name without '/'");
    if (("/" + request.role + "/" + request.name).find("/.") != std::string::npos) {
      return refuse("expected a role and a name that do not begin with '.'");
    }
    const auto all = open_secrets(folder_);
    TRY(all);
    const auto role = open_among_secrets(*all, request.role, RESOLVE_NO_SYMLINKS);
    TRY(role);
    auto bytes =
        open_among_secrets(*role, request.name, RESOLVE_NO_MAGICLINKS).and_then(read_secret);
    if (!bytes || (request.key.empty() && !request.as_text)) return bytes;
    const std::string text = utf8_text(*std::move(bytes));
    if (!request.key.empty()) return secret_at_key(text, request.key);
    const std::size_t last = text.find_last_not_of(" \t\r\n");
    // An empty secret is refused, because a failed export leaves such a file, and a server may
    // treat it as "no password".
    if (last == std::string::npos) return refuse("the file is empty");
    return text.substr(0, text.find_first_of("\r\n", last));
  }

 private:
  std::string folder_;
};

}  // namespace

Result<std::shared_ptr<const SecretResolver>> folder_resolver(const std::string& folder) {
  TRY(open_secrets(folder));
  return std::make_shared<FolderResolver>(folder);
}

}  // namespace meseta
