#include "tests/bench/allocator/naive_order.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <string>

#include "engine/base/int128.hpp"

namespace meseta::bench {

namespace {

struct Fraction {
  std::int64_t part = 0;
  std::int64_t whole = 1;

  friend bool operator<(const Fraction& a, const Fraction& b) {
    return Int128{a.part} * b.whole < Int128{b.part} * a.whole;
  }
};

Fraction share(const Quantities& held, const Quantities& totals) {
  Fraction most;
  totals.for_each([&](const ResourceName& name, Quantity total) {
    most = std::max(most, Fraction{held.get(name).milli, total.milli});
  });
  return most;
}

// `a`, `a/b`, `a/b/.` and the client's own.
std::vector<std::string> path(const SortedClients& clients, ClientSlot client) {
  const std::string role = clients.roles[client].str();
  std::vector<std::string> nodes;
  for (std::size_t end = role.find('/'); end != std::string::npos; end = role.find('/', end + 1)) {
    nodes.push_back(role.substr(0, end));
  }
  nodes.push_back(role);
  nodes.push_back(role + "/.");
  nodes.push_back(role + "/./client-" + std::to_string(client));
  return nodes;
}

}  // namespace

std::vector<ClientSlot> naive_order(const SortedClients& clients) {
  std::map<std::string, Quantities> held;
  std::vector<std::vector<std::string>> paths;
  for (ClientSlot client = 0; client < clients.roles.size(); ++client) {
    paths.push_back(path(clients, client));
    for (const std::string& node : paths.back()) held[node] += clients.held[client];
  }
  std::vector<ClientSlot> order(clients.roles.size());
  std::iota(order.begin(), order.end(), ClientSlot{0});
  std::sort(order.begin(), order.end(), [&](ClientSlot a, ClientSlot b) {
    const auto [x, y] = std::mismatch(paths[a].begin(), paths[a].end(), paths[b].begin());
    const Fraction left = share(held[*x], clients.totals);
    const Fraction right = share(held[*y], clients.totals);
    if (left < right || right < left) return left < right;
    return *x < *y;
  });
  return order;
}

}  // namespace meseta::bench
