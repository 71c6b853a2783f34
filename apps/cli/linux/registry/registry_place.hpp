// RegistryPlace gives the `meseta registry` commands access to a place that can hold a registry: a
// master's work folder, or a path in ZooKeeper or etcd.
//
// Error messages begin with the name of the place, which never contains a password.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "backends/linux/io/coordination/coordinator.hpp"
#include "backends/linux/io/os/file_lock.hpp"
#include "backends/linux/io/store/registry_store.hpp"
#include "cli/flags/flags.hpp"

namespace meseta::cli {

// Returns true if `text` looks like a URL, even a mistyped one. Such a text may contain a password.
[[nodiscard]] bool looks_like_url(const std::string& text);

class RegistryPlace {
 public:
  // Returns one place for each text, which is a folder, a URL, or `file://PATH` of a file that
  // contains a URL. No connection is made yet.
  [[nodiscard]] static Result<std::vector<RegistryPlace>> all_of(
      const std::vector<std::string>& texts, const Flags& flags);

  [[nodiscard]] const std::string& name() const { return name_; }
  [[nodiscard]] bool is_folder() const { return !client_; }

  // Fails if masters are running on this place, and names them in the error. For a folder, it
  // creates the folder if necessary and holds its lock while this object exists.
  [[nodiscard]] Result<void> check_no_masters();

  // These three functions forward to RegistryStore (see registry_store.hpp). replace() and
  // mark_moved() may be called only after check_no_masters().
  [[nodiscard]] Result<RegistryContent> read() const;
  [[nodiscard]] Result<void> replace(const RegistryContent& content) const;
  [[nodiscard]] Result<void> mark_moved(const std::string& to, Epoch epoch) const;

  // Returns the path of the secrets key file in this folder, or an empty string if there is no such
  // file or the place is not a folder.
  [[nodiscard]] std::string key_file() const;
  // Copies the secrets key file of `other` into this folder. Fails if this folder already has a
  // different key.
  [[nodiscard]] Result<void> copy_key_from(const RegistryPlace& other) const;

 private:
  [[nodiscard]] Result<void> find_folder(const std::string& path);
  [[nodiscard]] Result<void> lock_folder();
  [[nodiscard]] std::unique_ptr<RegistryStore> store() const;
  [[nodiscard]] std::unexpected<Refusal> failure(const std::string& why) const;
  [[nodiscard]] Result<void> finish_write(const Result<void>& outcome) const;

  std::string name_;
  std::shared_ptr<Coordinator> client_;
  Duration timeout_;
  std::uint32_t lock_number_ = 0;
  FileLock lock_;
};

}  // namespace meseta::cli
