#include "libmesos/drivers/tls_variables.hpp"

#include <unistd.h>

#include <cstdlib>
#include <map>
#include <string>
#include <string_view>

#include "engine/base/try.hpp"
#include "libmesos/drivers/driver_life.hpp"

namespace meseta::libmesos {

namespace {

class TlsVariables {
 public:
  TlsVariables() {
    for (char** entry = environ; *entry != nullptr; ++entry) {
      const std::string_view text = *entry;
      const std::size_t sign = text.find('=');
      if (text.starts_with(kPrefix)) untaken_.emplace(text.substr(0, sign), text.substr(sign + 1));
    }
  }

  std::string take(const std::string& name) {
    const auto entry = untaken_.extract(kPrefix + name);
    return entry ? entry.mapped() : "";
  }

  Result<bool> take_switch(const std::string& name, bool default_value) {
    const std::string value = take(name);
    if (value.empty()) return default_value;
    if (is_on(value) || value == "false" || value == "0") return is_on(value);
    return refuse(kPrefix + name + ": '" + value + "': expected true or false");
  }

  void warn_of_unused() const {
    for (const auto& [name, value] : untaken_) log_line(name + " has no effect");
  }

  static bool is_on(std::string_view value) { return value == "true" || value == "1"; }

 private:
  static constexpr const char* kPrefix = "LIBPROCESS_SSL_";

  std::map<std::string, std::string> untaken_;
};

}  // namespace

Result<std::shared_ptr<const Tls>> tls_of_environment() {
  // SSL_ENABLED is the name that Mesos 0.x used. Refuse it, because ignoring it would send the
  // secret in plain text.
  const char* const old = std::getenv("SSL_ENABLED");
  if (old != nullptr && TlsVariables::is_on(old) &&
      std::getenv("LIBPROCESS_SSL_ENABLED") == nullptr) {
    return refuse("SSL_ENABLED is not supported; set LIBPROCESS_SSL_ENABLED to true or false");
  }
  TlsVariables variables;
  const auto enabled = variables.take_switch("ENABLED", false);
  TRY(enabled);
  if (!*enabled) return nullptr;
  const auto verify = variables.take_switch("VERIFY_CERT", true).and_then([&](bool by_old_name) {
    return variables.take_switch("VERIFY_SERVER_CERT", by_old_name);
  });
  TRY(verify);
  auto tls = Tls::load({.certificate = variables.take("CERT_FILE"),
                        .key = variables.take("KEY_FILE"),
                        .authorities = variables.take("CA_FILE"),
                        .verify_server = *verify});
  if (!tls) return refuse("LIBPROCESS_SSL_ENABLED: " + tls.error().message);
  variables.warn_of_unused();
  return tls;
}

}  // namespace meseta::libmesos
