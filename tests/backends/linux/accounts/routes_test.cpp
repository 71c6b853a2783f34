// The tests with daemons take the routes from the reference, so it must have the daemons' table.
#include "backends/linux/accounts/routes.hpp"

#include <gtest/gtest.h>

#include <array>
#include <fstream>
#include <set>
#include <string>

namespace meseta::accounts::routes_test {
namespace {

std::string need_text(const Route& route) {
  constexpr std::array kNames{"nothing",   "read",  "change", "log",
                              "framework", "agent", "call",   "own"};
  const std::string get = kNames.at(static_cast<std::size_t>(route.get_right));
  return route.get_right == route.non_get_right
             ? get
             : get + ", " + kNames.at(static_cast<std::size_t>(route.non_get_right));
}

std::string roles_text(const Route& route) {
  if (route.admits(std::nullopt)) return "anyone";
  std::string text;
  for (const auto& [role, name] : {std::pair{Role::Viewer, "viewer"},
                                   {Role::Team, "team"},
                                   {Role::Metrics, "metrics"},
                                   {Role::Agent, "agent"},
                                   {Role::Master, "master"}}) {
    if (route.admits(role)) text += (text.empty() ? "" : ", ") + std::string(name);
  }
  return text.empty() ? "nobody" : text;
}

TEST(Routes, TheReferenceHasEachRowAndNoOther) {
  std::set<std::string> rows;
  for (const Route& route : all_routes()) {
    rows.insert((route.server == Server::Master ? "### Masters" : "### Agents") +
                std::string(route.path) + " | " + need_text(route) + " | " + roles_text(route) +
                " |");
  }
  std::set<std::string> documented;
  std::ifstream reference("docs/reference/accounts.md");
  std::string heading;
  for (std::string line; std::getline(reference, line);) {
    if (line.starts_with('#')) heading = line;
    if (!line.starts_with("| `/")) continue;
    const std::string rest = line.substr(line.find(" | "));
    for (std::size_t at = 0; (at = line.find("`/", at)) != std::string::npos;) {
      ++at;
      documented.insert(heading + line.substr(at, line.find('`', at) - at) + rest);
    }
  }
  EXPECT_EQ(documented, rows);
}

TEST(Routes, EachSpellingOfAPathFindsItsRow) {
  for (const Route& route : all_routes()) {
    std::string path(route.path);
    if (const std::size_t star = path.find('*'); star != std::string::npos) path[star] = 'x';
    const std::string prefix = route.server == Server::Master ? "/master" : "/slave(1)";
    for (const std::string& spelling : {path, path + "/", prefix + path})
      EXPECT_EQ(&find_route(route.server, spelling), &route) << spelling;
  }
}

TEST(Routes, AnUnknownPathIsOnlyForAdmins) {
  for (const Server server : {Server::Master, Server::Agent}) {
    const Route& route = find_route(server, "/tasks-kill");
    EXPECT_EQ(route.handler, Handler::None);
    EXPECT_EQ(roles_text(route), "nobody");
  }
}

}  // namespace
}  // namespace meseta::accounts::routes_test
