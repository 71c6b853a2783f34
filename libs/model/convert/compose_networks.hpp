// ComposeNetworks converts the networks of a Compose project into parts of Meseta's private
// network. It also converts the host names by which the services find each other and other hosts.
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

// Splits `text` at every character that cannot be in a host name, and returns the pieces.
[[nodiscard]] std::set<std::string> host_like_words(std::string text);
// Returns true if the variable's `value` seems to use `host` as a host name. That is the case if
// `value` contains it as `redis://db/0` or `db:5432` contain `db`, or if `value` equals `host` and
// `variable` has a name such as `PGHOST`.
[[nodiscard]] bool refers_to_host(const std::string& variable, const std::string& value,
                                  const std::string& host);
// Returns true if the health check of the service seems to connect to `host`.
[[nodiscard]] bool checks_host(const ForeignValue& service, const std::string& host);

// Converts the keys `hostname`, `extra_hosts`, `dns`, `dns_search` and `dns_opt` of a Compose
// service.
void convert_compose_resolver(const ForeignValue& service, const NewerKeys& newer);

class ComposeNetworks {
 public:
  // `project` is the name of the project as the user wrote it. `has_parts` is true if the converted
  // services can have the key `networks`, which needs the private network and a master that
  // supports projects.
  ComposeNetworks(const ForeignValue& root, const std::string& project, bool has_parts);

  // Returns true if all networks of the service are internal. Docker publishes no ports for such a
  // service.
  [[nodiscard]] bool is_internal_only(const ForeignValue& service) const;
  // Adds the networks and aliases to the services in `stack`. Call this once, after all services
  // have been added to `stack`. `text` is the text of all files of the project.
  void write_to(StackDraft& stack, const std::string& text);
  // Docker also gives a container the host names `PROJECT-SERVICE-1` and `SERVICE.NETWORK`. For
  // each such name in `text`, this function adds an alias to the service that the name refers to.
  // Call it after write_to().
  void add_names_in(const std::string& text, const ForeignValue& from, StackDraft& stack);

 private:
  struct Network {
    std::string name;  // The name that Docker would give to the network.
    bool internal = false;
    bool external = false;
    std::vector<std::string> shared_with = {};
  };

  [[nodiscard]] Network network_of(const std::string& key) const;
  [[nodiscard]] bool is_plain(const std::string& key) const;
  void read_definition(const std::string& key);
  // Claims the host name `name` for the service `to` in the networks `keys`, where an empty key
  // stands for all networks. Returns true if the name was not yet claimed in at least one of the
  // networks. If another service already has the name, reports `if_taken` and returns false.
  bool claim(const std::string& name, const std::vector<std::string>& keys,
             const ForeignValue& from, const ServiceDraft& to, ComposeCase if_taken);
  void add_alias(const std::string& name, const ForeignValue& from, ServiceDraft& to,
                 ComposeCase if_taken);
  void add_names(const ForeignValue& service, StackDraft& stack, const std::string& text);
  // Returns true if the IPv4 address occurs more than once in `text`. The counts are cached, so
  // every call must pass the same `text`.
  [[nodiscard]] bool is_repeated(const std::string& address, std::string_view text);
  void join(const ForeignValue& service, ServiceDraft& to);

  ForeignValue root_;
  std::string project_;
  bool has_parts_;
  bool writes_parts_ = false;  // True if the converted services get the key `networks`.
  std::map<std::string, ForeignValue> definitions_;
  // The keys of the network definitions that read_definition() has already handled.
  std::set<std::string> read_;
  // The service that owns each host name, keyed by the network's key and the host name.
  std::map<std::pair<std::string, std::string>, std::string> owners_;
  // The keys of the networks that each service joins, keyed by the service's name. Each list is cut
  // to the number of networks that a service can join.
  std::map<std::string, std::vector<std::string>> keys_;
  // Each pair holds the name of a service and Docker's name for a network that the service joins.
  std::set<std::pair<std::string, std::string>> network_names_;
  // The number of times that each IPv4 address occurs in the project's files.
  std::map<std::string, std::size_t> addresses_;
};

}  // namespace meseta::convert
