// RecordLog is a SQLite database with the records of one node, or with the registry of the masters.
//
// Records are durable when the call that writes them returns. The database stores the epoch of the
// latest leader, and refuses writes of an earlier one, also from another process. A registry also
// has entries, and counters such as the id of its cluster.
//
// It is thread-safe.
//
// The type of a record is stored as its index in the variant Record, so new types go to its end.
#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "backends/linux/io/store/log_reserve.hpp"
#include "backends/linux/io/store/record_sink.hpp"
#include "backends/linux/io/store/registry_store.hpp"
#include "engine/base/id.hpp"
#include "engine/base/result.hpp"
#include "engine/event/records.hpp"

struct sqlite3;
struct sqlite3_stmt;

namespace meseta {

struct RecordLogOptions {
  // Damage is an error. Otherwise damaged records are skipped, and a damaged file gets the ending
  // `.damaged` and is replaced by an empty one.
  bool strict = true;
  // No other process can open the file. This is required if another computer may open it later:
  // otherwise SQLite coordinates its write-ahead log by shared memory, which only works locally.
  bool alone = false;
  // Converts records of an earlier version. Otherwise new records are written in that version, so
  // that programs of that version can still open the file.
  bool convert = true;
  std::uint64_t reserve_bytes = 0;  // See LogReserve.
  // Returns the records without those that later ones have replaced. It is applied whenever the log
  // has doubled, in the thread that appends. Null: all records stay.
  std::vector<Record> (*compact)(const std::vector<Ref<Record>>&) = nullptr;
};

class RecordLog final : public RecordSink {
 public:
  using Counters = std::map<std::string, std::int64_t>;  // One of them is `epoch`.
  struct Edit {
    const RegistryContent* content =
        nullptr;  // Replaces all records, their encoding and all entries.
    std::span<const EntryChange> entries;
    Counters counters;
  };

  // Creates the file if necessary. An error if it is not a database of Meseta, was written by a
  // later version, or cannot be written.
  [[nodiscard]] static Result<std::unique_ptr<RecordLog>> open(const std::string& path,
                                                               RecordLogOptions options = {});
  ~RecordLog() override;
  RecordLog(const RecordLog&) = delete;
  RecordLog& operator=(const RecordLog&) = delete;

  // All records, in the order written.
  [[nodiscard]] Result<std::vector<Record>> read() const;
  // The same after `compact` of the options.
  [[nodiscard]] Result<std::vector<Record>> read_compacted();
  [[nodiscard]] Result<void> append(std::span<const std::string> records,
                                    Epoch epoch = {}) override;
  [[nodiscard]] static std::string encoded(const Record& record,
                                           std::uint32_t encoding = kEncoding);
  // None: the bytes are damaged.
  [[nodiscard]] static std::optional<Record> decoded(std::string_view bytes,
                                                     std::uint32_t encoding);
  [[nodiscard]] std::uint32_t encoding() const override { return encoding_; }

  // Begins the next epoch, or a later one, and returns it.
  [[nodiscard]] Result<Epoch> raise_epoch(Epoch at_least = {});
  // In one transaction, if this is the latest epoch.
  [[nodiscard]] Result<void> apply(const Edit& edit, Epoch epoch);
  [[nodiscard]] Result<Counters> counters() const;
  [[nodiscard]] Result<RegistryEntries> entries() const;
  [[nodiscard]] Result<std::int64_t> record_bytes() const;
  [[nodiscard]] const std::string& path() const override { return path_; }
  [[nodiscard]] bool replaced() const { return replaced_; }  // The file was damaged.
  // How often this file was opened before.
  [[nodiscard]] std::uint32_t openings() const { return openings_; }

 private:
  RecordLog(std::string path, sqlite3* database, RecordLogOptions options)
      : path_(std::move(path)),
        database_(database),
        options_(options),
        reserve_(path_, options.reserve_bytes) {}

  struct Finalizer {
    void operator()(sqlite3_stmt* statement) const;
  };
  struct Resetter {
    void operator()(sqlite3_stmt* statement) const;
  };
  using Kept = std::unique_ptr<sqlite3_stmt, Finalizer>;
  using Statement = std::unique_ptr<sqlite3_stmt, Resetter>;

  // A statement that is compiled once and reset when the result is destroyed. Null: see
  // last_error().
  [[nodiscard]] Statement statement(std::string_view sql) const;
  [[nodiscard]] Result<void> run(std::string_view sql);
  [[nodiscard]] static Result<std::unique_ptr<RecordLog>> open_file(const std::string& path,
                                                                    RecordLogOptions options,
                                                                    bool& damaged);
  [[nodiscard]] bool sound() const;
  [[nodiscard]] Result<void> prepare();
  void reserve_room();
  [[nodiscard]] Result<std::vector<Record>> compact();
  [[nodiscard]] Result<void> convert(std::uint32_t encoding);
  [[nodiscard]] Result<std::vector<Record>> read(std::uint32_t encoding) const;
  [[nodiscard]] Result<void> overwrite(std::span<const Record> records, std::uint32_t encoding);
  [[nodiscard]] Result<void> check_epoch(Epoch epoch) const;
  [[nodiscard]] Result<void> write(const Edit& edit);
  [[nodiscard]] Result<void> write(const EntryChange& entry);
  [[nodiscard]] Result<RegistryEntries> pairs(std::string_view sql) const;
  void shrink();
  [[nodiscard]] Result<void> execute(const std::string& sql);
  [[nodiscard]] Result<std::int64_t> number(std::string_view sql) const;
  [[nodiscard]] Result<void> insert(std::span<const std::string> records);
  template <class Change>
  [[nodiscard]] Result<void> change(Change&& change);
  [[nodiscard]] std::string last_error() const;

  std::string path_;
  mutable std::mutex mutex_;
  sqlite3* database_;
  mutable std::map<std::string, Kept, std::less<>> statements_;
  RecordLogOptions options_;
  LogReserve reserve_;
  std::size_t kept_bytes_ = 0;   // By the latest compaction,
  std::size_t added_bytes_ = 0;  // and since then.
  std::uint32_t encoding_ = kEncoding;
  std::uint32_t openings_ = 0;
  bool replaced_ = false;
  std::optional<int> rolled_back_for_;  // The latest error of a transaction.
};

}  // namespace meseta
