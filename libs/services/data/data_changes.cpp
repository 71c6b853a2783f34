#include "services/data/data_changes.hpp"

#include <algorithm>

#include "engine/base/try.hpp"
#include "services/data/data_copies.hpp"
#include "services/data/path_memory.hpp"
#include "services/data/shared_data.hpp"

namespace meseta::services {

namespace {

// The maximum number of volume copies that a service may have, in addition to one copy for each of
// its volumes.
constexpr std::size_t kCopiesMax = 100;

Result<std::string> forget_bindings(Service& service, const Change::Subject& subject) {
  const auto is_named = [&](const auto& one) {
    return subject.index.value_or(one.index) == one.index;
  };
  for (const Instance& one : service.instances) {
    if (!is_named(one) || one.is_unreachable()) continue;
    return refuse(one.task.str() + " uses its folder on " + one.hostname +
                  "; choose another instance with --index, or stop it first with `meseta scale " +
                  service.name + "=" + std::to_string(one.index) + "`");
  }
  const std::size_t count = std::erase_if(service.bindings, is_named);
  if (count == 0) return refuse("'" + service.name + "' has no such folder; see `meseta ps`");
  std::erase_if(service.instances, is_named);
  service.asked = false;
  return "forgets " + std::to_string(count) + (count == 1 ? " folder" : " folders");
}

Result<DataVolume*> volume_to_transfer(Service& service, Change::Subject subject) {
  const std::string name = "'" + service.name + "'";
  if (const std::string& id = subject.archive.old_copy; !id.empty()) {
    const DataVolume* const old = old_copy_with(service, id);
    if (old == nullptr || subject.index.value_or(old->index) != old->index)
      return refuse(name + " has no old copy '" + id + "'; see `meseta data list`");
    subject.index = old->index;
  }
  if (!service.bindings.empty()) {
    return refuse(name + " has its data in a folder on " + service.bindings.front().hostname +
                  "; only `data` can be copied");
  }
  if (!subject.index && service.volumes.size() > 1)
    return refuse(name + " has " + std::to_string(service.volumes.size()) +
                  " volumes; name one with --index");
  for (DataVolume& volume : service.volumes) {
    if (subject.index.value_or(volume.index) != volume.index) continue;
    if (volume.phase == DataVolume::Phase::Ready) return &volume;
    return refuse("volume " + std::to_string(volume.index) + " of " + name + " is being " +
                  (volume.phase == DataVolume::Phase::Creating ? "created" : "deleted"));
  }
  const std::string& owner = service.target.task.container.data_owner;
  if (!owner.empty())
    return refuse(name + " uses the data of '" + owner + "'; specify that service instead");
  return refuse(name + " has no " +
                (subject.index ? "volume " + std::to_string(*subject.index) : "data"));
}

// Returns the message that tells the user about an import or an export that has begun.
std::string archive_text(const DataTransfer& transfer, const DataVolume& volume) {
  const ArchiveRequest& archive = transfer.archive;
  const std::string name = "volume " + std::to_string(volume.index);
  if (transfer.kind != DataTransfer::Kind::Import)
    return "exports " + (archive.old_copy.empty() ? name : "the old copy " + archive.old_copy);
  return "imports " +
         (archive.part.folder.empty() ? name
                                      : "the folder " + archive.part.folder + " of " + name) +
         (archive.megabytes <= volume.megabytes
              ? ""
              : ", which grows from " + std::to_string(volume.megabytes) + " MB to at least " +
                    std::to_string(archive.megabytes) + " MB");
}

// Deletes or forgets the old copies that `subject` selects, and returns their number. Forgetting a
// current volume keeps its old copies, because they may be all that is left of the data.
Result<std::size_t> drop_copies(Service& service, bool forgets, const Change::Subject& subject) {
  const auto is_named = [&](const auto& one) {
    return subject.index.value_or(one.index) == one.index;
  };
  if (forgets && !subject.old) return 0;
  const auto is_closed = [&](const DataVolume& one) { return one.closed && is_named(one); };
  if (std::ranges::any_of(service.transfers, is_named) ||
      std::ranges::any_of(service.volumes, is_closed))
    return refuse("the data of '" + service.name +
                  "' is being copied; wait for the copy to finish (see `meseta ps " + service.name +
                  "`)");
  if (forgets) return std::erase_if(service.copies, is_named);
  std::size_t count = 0;
  for (DataVolume& copy : service.copies) {
    if (!is_named(copy)) continue;
    copy.phase = DataVolume::Phase::Deleting;
    copy.requested_at = kTimeMax;
    copy.refusal.clear();
    copy.erase_failure.clear();
    ++count;
  }
  return count;
}

Result<std::string> begin_transfer(Service& service, Change::Kind kind,
                                   const Change::Subject& subject) {
  const auto found = volume_to_transfer(service, subject);
  TRY(found);
  const DataVolume& volume = **found;
  const std::string name = "volume " + std::to_string(volume.index);
  const bool moves = kind == Change::Kind::MoveData;
  const bool is_same_host = moves && subject.to == volume.hostname;
  const auto other = std::ranges::find(service.transfers, volume.index, &DataTransfer::index);
  if (other != service.transfers.end() && moves && other->kind == DataTransfer::Kind::Move &&
      other->failure.empty()) {
    const DataVolume* const copy = copy_with(service, other->copy);
    if (subject.to.empty() || subject.to == other->to ||
        (!is_same_host && copy != nullptr && subject.to == copy->hostname))
      return "is already moving " + name;
  }
  if (other != service.transfers.end() && is_same_host && other->failure.empty()) {
    other->failure = "it was cancelled";
    if (other->phase == DataTransfer::Phase::Copying) other->phase = DataTransfer::Phase::Releasing;
    return (other->kind == DataTransfer::Kind::Move ? "cancels the move of "
                                                    : "cancels the copy of ") +
           name;
  }
  if (moves && volume.closed && (is_same_host || subject.to.empty()))
    return "is already moving " + name;
  if (other != service.transfers.end() || volume.closed) {
    return refuse(name + " of '" + service.name +
                  "' is being copied; wait for the copy to finish (see `meseta ps " + service.name +
                  "`)");
  }
  if (!subject.archive.part.folder.empty() && !volume.id.ends_with(kFoldersSuffix))
    return refuse(name + " of '" + service.name + "' has no folders; import it as a whole");
  service.transfer_failure.clear();
  if (is_same_host) return name + " is already on " + volume.hostname;
  using Does = DataTransfer::Kind;
  const Does does = moves                              ? Does::Move
                    : kind == Change::Kind::ImportData ? Does::Import
                    : subject.live                     ? Does::LiveExport
                                                       : Does::Export;
  if (does != Does::Move && subject.key.empty()) return refuse("expected the client's key");
  // Refuse an import while an export stops an instance. If the export is piped into the import,
  // each would wait for the other, because instances are stopped one after another.
  const auto is_awaited = [](const DataTransfer& one) {
    return one.kind == Does::Export && one.phase != DataTransfer::Phase::Releasing;
  };
  if (does == Does::Import && std::ranges::any_of(service.transfers, is_awaited))
    return refuse("an instance of '" + service.name +
                  "' is stopped for an export; export to a file first, or export with --live");
  if (service.copies.size() >= kCopiesMax + service.volumes.size() &&
      kind != Change::Kind::ExportData) {
    return refuse("'" + service.name +
                  "' has too many old copies; save the ones you need with `meseta data export " +
                  service.name + " --copy ID`, and then remove them all with `meseta data delete " +
                  service.name + " --old`");
  }
  service.transfers.push_back({.index = volume.index,
                               .kind = does,
                               .to = subject.to,
                               .key = subject.key,
                               .archive = subject.archive});
  service.asked = false;
  if (!moves) return archive_text(service.transfers.back(), volume);
  return "moves " + name + " from " + volume.hostname + " to " +
         (subject.to.empty() ? "another agent" : subject.to);
}

Result<std::string> drop_data(Service& service, Change::Kind kind, const Change::Subject& subject) {
  const bool forgets = kind == Change::Kind::ForgetData;
  if (!service.bindings.empty() && !subject.old) {
    if (forgets) return forget_bindings(service, subject);
    return refuse("'" + service.name + "' has its data in a folder on " +
                  service.bindings.front().hostname + "; delete the folder on that machine");
  }
  const auto is_named = [&](const DataVolume& one) {
    return subject.index.value_or(one.index) == one.index;
  };
  const auto copies = drop_copies(service, forgets, subject);
  TRY(copies);
  if (subject.old && *copies == 0)
    return refuse("'" + service.name + "' has no such old copy; see `meseta data list`");
  std::size_t count = *copies;
  for (DataVolume& volume : service.volumes) {
    if (!is_named(volume) || subject.old) continue;
    const bool used =
        std::any_of(service.instances.begin(), service.instances.end(),
                    [&](const Instance& one) { return one.live() && one.index == volume.index; });
    if (forgets ? used : volume.index < service.terms.instances) {
      return refuse("volume " + std::to_string(volume.index) + " of '" + service.name +
                    "' is in use; stop its instance first with `meseta down " + service.name +
                    "` or `meseta scale " + service.name + "=" + std::to_string(volume.index) +
                    "`");
    }
    ++count;
    if (forgets)
      std::erase_if(service.instances, [&](const Instance& one) {
        return one.index == volume.index && one.is_lost();
      });
    if (volume.phase == DataVolume::Phase::Creating && !forgets) {
      return refuse("volume " + std::to_string(volume.index) + " of '" + service.name +
                    "' is still being created; try again soon");
    }
    volume.phase = DataVolume::Phase::Deleting;
    volume.abandoned = false;
    volume.requested_at = kTimeMax;
    volume.refusal.clear();
  }
  if (count == 0) {
    return refuse("'" + service.name + "' has no " +
                  (subject.index ? "volume " + std::to_string(*subject.index) : "data"));
  }
  if (forgets && !subject.old) std::erase_if(service.volumes, is_named);
  service.asked = false;
  return (forgets ? "forgets " : "deletes ") + std::to_string(count) + (subject.old ? " old" : "") +
         (count == 1 ? " volume" : " volumes");
}

}  // namespace

bool is_about_data(Change::Kind kind) {
  return kind == Change::Kind::DeleteData || kind == Change::Kind::ForgetData ||
         kind >= Change::Kind::MoveData;
}

Result<std::string> change_data(const State& state, Service& service, Change::Kind kind,
                                const Change::Subject& subject) {
  if (kind >= Change::Kind::MoveData) {
    TRY(check_sharers_may_stop(state, subject));
    const auto begun = begin_transfer(service, kind, subject);
    return begun ? *begun + transfer_warnings(state, service, subject, kind) : begun;
  }
  const std::string hostname = service.path_home.hostname;
  const bool leaves_folders = kind == Change::Kind::ForgetData && !subject.old && !hostname.empty();
  if (!leaves_folders && remembers_folders(service)) {
    return refuse("'" + service.name + "' has its data in a folder on " + hostname +
                  ", which you must delete yourself; `meseta data forget " + service.name +
                  "` removes the record of that folder");
  }
  TRY(check_unshared(state, kind, subject));
  if (kind == Change::Kind::DeleteData && service.removed && !subject.old)
    remember_folders(service);
  if (!leaves_folders) return drop_data(service, kind, subject);
  const bool has_more = !service.bindings.empty() || !service.volumes.empty();
  const auto dropped = has_more ? drop_data(service, kind, subject) : "forgets its folders";
  TRY(dropped);
  service.path_home.hostname.clear();
  return *dropped + ", and is no longer tied to " + hostname;
}

}  // namespace meseta::services
