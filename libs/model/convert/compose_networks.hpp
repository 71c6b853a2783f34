// ComposeNetworks turns the networks of a Compose project into parts of the private network, and
// gives the services the names by which they find each other and other hosts.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/convert/compose_table.hpp"
#include "model/convert/compose_values.hpp"

namespace meseta::convert {

// Returns the longest parts of the text that have only the characters of host names.
[[nodiscard]] std::set<std::string> host_like_words(std::string text);
// Returns true if `value` names `host` as in `redis://db/0` and `db:5432`, or if it is `host` and
// `variable` has a name such as `PGHOST`.
[[nodiscard]] bool names_host(const std::string& variable, const std::string& value,
                              const std::string& host);
// Returns true if the health check of the service seems to connect to `host`.
[[nodiscard]] bool checks_host(const ForeignValue& service, const std::string& host);

// Converts `hostname`, `extra_hosts` and the keys for name servers.
void convert_compose_resolver(const ForeignValue& service, const NewerKeys& newer);

class ComposeNetworks {
 public:
  // `project` is the name of the project as the user has written it. `has_parts` is false if the
  // services cannot have the key `networks`.
  ComposeNetworks(const ForeignValue& root, const std::string& project, bool has_parts);

  // Returns true if the service has only internal networks, for which Docker publishes no ports.
  [[nodiscard]] bool is_closed(const ForeignValue& service) const;
  // Call it once, when `stack` has all services. `text` is that of the whole file.
  void write_to(StackDraft& stack, const std::string& text);
  // Docker also gives a container the names `PROJECT-SERVICE-1` and `SERVICE.NETWORK`. If `text`
  // contains such a name, this adds it as an alias. Call it after write_to().
  void add_names_in(const std::string& text, const ForeignValue& from, StackDraft& stack);

 private:
  struct Network {
    std::string name;  // Docker's name.
    bool internal = false;
    bool external = false;
    std::vector<std::string> shared_with = {};
  };

  [[nodiscard]] Network network_of(const std::string& key) const;
  [[nodiscard]] bool is_plain(const std::string& key) const;
  void read_definition(const std::string& key);
  // Returns true if the name is new in these networks. The empty key stands for all of them.
  // If another service has the name, this reports `if_taken`.
  bool claim(const std::string& name, const std::vector<std::string>& keys,
             const ForeignValue& from, const ServiceDraft& to, ComposeCase if_taken);
  void add_alias(const std::string& name, const ForeignValue& from, ServiceDraft& to,
                 ComposeCase if_taken);
  void add_names(const ForeignValue& service, StackDraft& stack, const std::string& text);
  // Returns true if `text` has the address more than once. It must be the same text at each call.
  [[nodiscard]] bool is_repeated(const std::string& address, std::string_view text);
  void join(const ForeignValue& service, ServiceDraft& to);

  ForeignValue root_;
  std::string project_;
  bool has_parts_;
  bool writes_parts_ = false;  // True if the services get the key `networks`.
  std::map<std::string, ForeignValue> definitions_;
  std::set<std::string> read_;  // The keys of the definitions that have been read.
  // The service that has a name, by the key of a network and that name.
  std::map<std::pair<std::string, std::string>, std::string> owners_;
  // This has the keys of each service's networks, but no more than a service can join.
  std::map<std::string, std::vector<std::string>> keys_;
  // Each pair is the name of a service and Docker's name for one of these networks.
  std::set<std::pair<std::string, std::string>> network_names_;
  std::map<std::string, std::size_t> addresses_;  // How often the text has each IPv4 address.
};

}  // namespace meseta::convert
