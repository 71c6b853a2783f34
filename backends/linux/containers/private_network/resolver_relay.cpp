#include "backends/linux/containers/private_network/resolver_relay.hpp"

#include <arpa/inet.h>
#include <netdb.h>
#include <poll.h>
#include <sys/eventfd.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <map>
#include <utility>

#include "backends/linux/io/os/machine.hpp"

namespace meseta::private_network {

namespace {

constexpr std::uint16_t kDnsPort = 53;
constexpr std::size_t kDnsHeaderBytes = 12;
constexpr std::size_t kDnsQueryBytesMax = 4'096;
constexpr std::size_t kDnsAnswerBytesMax = 65'536;
constexpr std::chrono::seconds kNameServerTimeout(2);
constexpr std::chrono::seconds kLastNameServerTimeout(10);
constexpr int kRelayTickMs = 250;

Result<Descriptor> listen_for_dns(services::Ip ip, int type) {
  Descriptor listener(socket(AF_INET, type | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  const int on = 1;
  setsockopt(listener.get(), SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  const sockaddr_in address{
      .sin_family = AF_INET, .sin_port = htons(kDnsPort), .sin_addr = {htonl(ip)}};
  if (bind(listener.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0 ||
      (type == SOCK_STREAM && listen(listener.get(), SOMAXCONN) != 0))
    return refuse(std::string("listen for DNS in the router: ") + strerror(errno));
  return listener;
}

template <class Request>
void end_oldest_of_busiest(std::list<Request>& all) {
  std::map<in_addr_t, std::size_t> counts;
  for (const Request& one : all) ++counts[one.client.sin_addr.s_addr];
  all.erase(std::ranges::max_element(
      all, {}, [&](const Request& one) { return counts[one.client.sin_addr.s_addr]; }));
}

// Returns the poll() entry for `socket`. If no events are wanted, the socket is left out, because
// poll() would still report a hang-up for it.
pollfd poll_entry(const Descriptor& socket, int events) {
  return {events == 0 ? -1 : socket.get(), static_cast<short>(events), 0};
}

}  // namespace

bool needs_relay(const HostResolver& resolver, const services::IpRange& range) {
  const std::string& first = resolver.own_servers.front();
  const services::Ip ip = services::parse_ip(first);
  return ip == 0 || range.contains(ip) || is_own_ip(first);
}

std::string resolver_text(const services::IpRange& range) {
  const HostResolver resolver = HostResolver::read();
  if (!needs_relay(resolver, range)) return resolver.text;
  return "nameserver " + services::ip_text(range.gateway()) + "\n" + resolver.text;
}

Descriptor connect_to_name_server(const std::string& address, int type) {
  const addrinfo wanted{.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV, .ai_socktype = type};
  addrinfo* found = nullptr;
  if (getaddrinfo(address.c_str(), "53", &wanted, &found) != 0) return Descriptor();
  Descriptor connection(socket(found->ai_family, type | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  const bool is_begun =
      connect(connection.get(), found->ai_addr, found->ai_addrlen) == 0 || errno == EINPROGRESS;
  freeaddrinfo(found);
  return is_begun ? std::move(connection) : Descriptor();
}

struct ResolverRelay::Query {
  std::string message;
  sockaddr_in client{};
  std::size_t server = 0;  // The index of the name server to which `socket` is connected.
  std::size_t tries = 0;
  // Each query has its own socket and thus its own source port, which makes answers hard to forge.
  Descriptor socket = Descriptor();
  Clock::time_point deadline;
};

// A RelayedStream copies one direction of a TCP connection.
struct RelayedStream {
  std::string unsent;
  bool has_ended = false;

  [[nodiscard]] short source_events() const { return unsent.empty() && !has_ended ? POLLIN : 0; }
  [[nodiscard]] short target_events() const { return unsent.empty() ? 0 : POLLOUT; }

  // Copies available data from `source` to `target` without blocking. Returns false after an error.
  bool pass(const Descriptor& source, const Descriptor& target) {
    if (source_events() != 0) {
      unsent.resize(kDnsQueryBytesMax);
      const ssize_t bytes = recv(source.get(), unsent.data(), unsent.size(), 0);
      if (bytes < 0 && errno != EAGAIN) return false;
      unsent.resize(static_cast<std::size_t>(std::max<ssize_t>(bytes, 0)));
      has_ended = bytes == 0;
      if (has_ended) shutdown(target.get(), SHUT_WR);
    }
    if (unsent.empty()) return true;
    const ssize_t bytes = send(target.get(), unsent.data(), unsent.size(), MSG_NOSIGNAL);
    if (bytes < 0) return errno == EAGAIN;
    unsent.erase(0, static_cast<std::size_t>(bytes));
    return true;
  }
};

struct ResolverRelay::Connection {
  sockaddr_in client;
  Descriptor accepted;
  Descriptor server;
  Clock::time_point deadline;
  RelayedStream queries;
  RelayedStream answers;
};

Result<std::unique_ptr<ResolverRelay>> ResolverRelay::start(const NetworkNamespace& router,
                                                            services::Ip gateway) {
  auto datagrams = router.run([&] { return listen_for_dns(gateway, SOCK_DGRAM); });
  TRY(datagrams);
  auto listener = router.run([&] { return listen_for_dns(gateway, SOCK_STREAM); });
  TRY(listener);
  return std::unique_ptr<ResolverRelay>(
      new ResolverRelay(gateway, *std::move(datagrams), *std::move(listener)));
}

ResolverRelay::ResolverRelay(services::Ip gateway, Descriptor datagrams, Descriptor listener)
    : gateway_(gateway),
      datagrams_(std::move(datagrams)),
      listener_(std::move(listener)),
      stopped_(eventfd(0, EFD_CLOEXEC)),
      thread_([this] { run(); }) {}

ResolverRelay::~ResolverRelay() {
  eventfd_write(stopped_.get(), 1);
  thread_.join();
}

const std::vector<std::string>& ResolverRelay::servers() {
  if (Clock::now() < servers_until_) return servers_;
  servers_until_ = Clock::now() + kLastNameServerTimeout;
  servers_ = HostResolver::read().own_servers;
  answering_ = 0;
  return servers_;
}

bool ResolverRelay::ask_next_server(Query& query) {
  const std::vector<std::string>& all = servers();
  while (query.tries < all.size()) {
    query.server = (query.tries++ == 0 ? answering_ : query.server + 1) % all.size();
    query.socket = connect_to_name_server(all[query.server], SOCK_DGRAM);
    query.deadline =
        Clock::now() + (query.tries < all.size() ? kNameServerTimeout : kLastNameServerTimeout);
    if (send(query.socket.get(), query.message.data(), query.message.size(), 0) >= 0) return true;
  }
  // No server has answered. Turn the query into a SERVFAIL response, so that the client tries its
  // next server immediately.
  query.message[2] = static_cast<char>(query.message[2] | '\x80');
  query.message[3] = '\x82';
  sendto(datagrams_.get(), query.message.data(), query.message.size(), 0,
         reinterpret_cast<const sockaddr*>(&query.client), sizeof query.client);
  return false;
}

void ResolverRelay::receive_query() {
  Query query{.message = std::string(kDnsQueryBytesMax, '\0')};
  socklen_t size = sizeof query.client;
  const ssize_t bytes = recvfrom(datagrams_.get(), query.message.data(), query.message.size(), 0,
                                 reinterpret_cast<sockaddr*>(&query.client), &size);
  if (std::cmp_less(bytes, kDnsHeaderBytes)) return;
  query.message.resize(static_cast<std::size_t>(bytes));
  if (!ask_next_server(query)) return;
  if (queries_.size() == kQueriesMax) end_oldest_of_busiest(queries_);
  queries_.push_back(std::move(query));
}

bool ResolverRelay::advance(Query& query, bool is_readable) {
  if (!is_readable) return Clock::now() < query.deadline || ask_next_server(query);
  std::string answer(kDnsAnswerBytesMax, '\0');
  const ssize_t bytes = recv(query.socket.get(), answer.data(), answer.size(), 0);
  if (bytes < 0) return errno == EAGAIN || ask_next_server(query);
  answering_ = query.server;
  sendto(datagrams_.get(), answer.data(), static_cast<std::size_t>(bytes), 0,
         reinterpret_cast<const sockaddr*>(&query.client), sizeof query.client);
  return false;
}

void ResolverRelay::accept_connection() {
  sockaddr_in client{};
  socklen_t size = sizeof client;
  Descriptor accepted(accept4(listener_.get(), reinterpret_cast<sockaddr*>(&client), &size,
                              SOCK_NONBLOCK | SOCK_CLOEXEC));
  if (accepted.get() < 0) return;
  const std::vector<std::string>& all = servers();
  Descriptor server = connect_to_name_server(all[answering_ % all.size()], SOCK_STREAM);
  if (server.get() < 0) return;
  if (connections_.size() == kConnectionsMax) end_oldest_of_busiest(connections_);
  connections_.push_back({client,
                          std::move(accepted),
                          std::move(server),
                          Clock::now() + 3 * kLastNameServerTimeout,
                          {},
                          {}});
}

bool ResolverRelay::advance(Connection& connection) {
  return Clock::now() < connection.deadline &&
         connection.queries.pass(connection.accepted, connection.server) &&
         connection.answers.pass(connection.server, connection.accepted) &&
         !connection.answers.has_ended;
}

void ResolverRelay::run() {
  for (;;) {
    std::vector<pollfd> all{poll_entry(stopped_, POLLIN), poll_entry(datagrams_, POLLIN),
                            poll_entry(listener_, POLLIN)};
    std::size_t next = all.size();
    for (const Query& query : queries_) all.push_back(poll_entry(query.socket, POLLIN));
    for (const Connection& one : connections_) {
      all.push_back(
          poll_entry(one.accepted, one.queries.source_events() | one.answers.target_events()));
      all.push_back(
          poll_entry(one.server, one.answers.source_events() | one.queries.target_events()));
    }
    poll(all.data(), all.size(), all.size() == next ? -1 : kRelayTickMs);
    if (all[0].revents != 0) return;
    queries_.remove_if([&](Query& query) { return !advance(query, all[next++].revents != 0); });
    connections_.remove_if([](Connection& one) { return !advance(one); });
    if (all[1].revents != 0) receive_query();
    if (all[2].revents != 0) accept_connection();
  }
}

}  // namespace meseta::private_network
