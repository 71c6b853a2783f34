// StoreFixture is an empty place for a registry: below the URL in STORE_URL, or else a folder.
//
// tests/clients/store_contract_test.py starts the servers, and runs these tests with each store.
#pragma once

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <memory>
#include <string>
#include <vector>

#include "backends/linux/io/os/secret.hpp"
#include "backends/linux/io/store/folder_registry.hpp"
#include "backends/linux/io/store/remote_registry.hpp"
#include "tests/backends/linux/temp_folder.hpp"

namespace meseta {

class StoreFixture : public testing::Test {
 protected:
  StoreFixture() {
    if (const char* const url = std::getenv("STORE_URL")) {
      access_.url = parse_store_url(std::string(url) + "/" + new_secret()).value();
    }
  }

  [[nodiscard]] std::shared_ptr<Coordinator> client() const {
    return Coordinator::create(access_).value();
  }

  // As another process would open it.
  [[nodiscard]] std::shared_ptr<RegistryStore> registry(
      std::uint32_t growth_bytes_min = 1U << 20U) const {
    if (access_.url.servers.empty()) {
      return std::make_shared<FolderRegistry>(
          FolderRegistry::Options{.folder = folder_.path(), .growth_bytes_min = growth_bytes_min});
    }
    return std::make_shared<RemoteRegistry>(
        client(), RemoteRegistry::Options{.growth_bytes_min = growth_bytes_min});
  }

  // One record, which gives a role a weight.
  static std::vector<std::string> weight(const std::string& role, std::int64_t milli) {
    return {RecordLog::encoded(WeightsUpdated{{{Text(role), milli}}})};
  }

  using Changes = std::vector<EntryChange>;
  using Weights = std::map<std::string, std::int64_t>;
  static Weights weights_in(const Result<RegistryContent>& content) {
    if (!content) return {{content.error().message, 0}};
    Weights weights;
    for (const Record& record : content->records) {
      for (const RoleWeight& one : std::get<WeightsUpdated>(record).weights) {
        weights[one.role.str()] = one.weight_milli;
      }
    }
    return weights;
  }

  TempFolder folder_;

 private:
  StoreAccess access_{.session_timeout = seconds(60)};
};

}  // namespace meseta
