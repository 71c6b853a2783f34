// RegistryPlace is a work folder, or a path in ZooKeeper or etcd, as a command sees it.
//
// Errors begin with the name of the place, which has no password.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "backends/linux/io/coordination/coordinator.hpp"
#include "backends/linux/io/os/file_lock.hpp"
#include "backends/linux/io/store/registry_store.hpp"
#include "cli/flags/flags.hpp"

namespace meseta::cli {

// Also if it is mistyped. Such a text may have a password.
[[nodiscard]] bool looks_like_url(const std::string& text);

class RegistryPlace {
 public:
  // Each text is a folder, a URL, or file://PATH of a file with a URL. Does not connect yet.
  [[nodiscard]] static Result<std::vector<RegistryPlace>> all_of(
      const std::vector<std::string>& texts, const Flags& flags);

  [[nodiscard]] const std::string& name() const { return name_; }
  [[nodiscard]] bool is_folder() const { return !client_; }

  // An error that names the masters that run here. Makes a missing folder, and holds its lock.
  [[nodiscard]] Result<void> exclude_masters();

  // See registry_store.hpp. The last two come after exclude_masters().
  [[nodiscard]] Result<RegistryContent> read() const;
  [[nodiscard]] Result<void> replace(const RegistryContent& content) const;
  [[nodiscard]] Result<void> mark_moved(const std::string& to, Epoch epoch) const;

  // Returns the path of the key for secrets that a master has made in this folder, or nothing.
  [[nodiscard]] std::string key_file() const;
  // Copies that file into this folder. It never overwrites another key.
  [[nodiscard]] Result<void> take_key_of(const RegistryPlace& other) const;

 private:
  [[nodiscard]] Result<void> find_folder(const std::string& path);
  [[nodiscard]] Result<void> lock_folder();
  [[nodiscard]] std::unique_ptr<RegistryStore> store() const;
  [[nodiscard]] tl::unexpected<Refusal> failure(const std::string& why) const;
  [[nodiscard]] Result<void> written(const Result<void>& outcome) const;

  std::string name_;
  std::shared_ptr<Coordinator> client_;
  Duration patience_;
  std::uint32_t lock_number_ = 0;
  FileLock lock_;
};

}  // namespace meseta::cli
