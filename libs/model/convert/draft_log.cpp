#include "model/convert/draft_log.hpp"

#include <algorithm>
#include <map>

#include "model/convert/service_draft.hpp"
#include "model/reader/services_file.hpp"
#include "text/yaml_text.hpp"

namespace meseta::convert {

namespace {

// Marks an edit that was not validated because its key already had too many refusals. The second
// run does not use this as a verdict, because it may make fewer refused edits than the first run.
constexpr const char* kNotValidated = "it is not judged";

bool have_same_values(const YamlNode& a, const YamlNode& b) {
  const auto same_entry = [](const YamlEntry& one, const YamlEntry& other) {
    return one.key == other.key && have_same_values(one.value, other.value);
  };
  return a.kind == b.kind && a.text == b.text && a.quoted == b.quoted &&
         std::ranges::equal(a.items, b.items, have_same_values) &&
         std::ranges::equal(a.entries, b.entries, same_entry);
}

void apply_accepted(std::span<const DraftEdit> edits, YamlNode& service) {
  for (const DraftEdit& edit : edits) {
    if (edit.refusal.empty()) edit.apply(service);
  }
}

// Finds by bisection the edits that the reader refuses and sets their `refusal`. Applies the other
// edits to `subject`. `refusals` counts the refused edits of each key.
void validate_edits(DraftSubject& subject, std::span<DraftEdit> edits,
                    std::map<std::string, std::size_t>& refusals) {
  bool has_open_edit = false;
  for (DraftEdit& edit : edits) {
    if (refusals[edit.key()] >= kRefusalsPerKeyMax) edit.refusal = kNotValidated;
    has_open_edit = has_open_edit || edit.refusal.empty();
  }
  if (!has_open_edit) return;
  std::string refusal = refusal_after(subject, edits);
  if (refusal.empty() && !subject.is_for_variables) apply_accepted(edits, subject.node);
  if (refusal.empty()) return;
  if (edits.size() == 1) {
    edits.front().refusal = std::move(refusal);
    ++refusals[edits.front().key()];
    return;
  }
  validate_edits(subject, edits.first(edits.size() / 2), refusals);
  validate_edits(subject, edits.subspan(edits.size() / 2), refusals);
}

}  // namespace

YamlNode& value_at(YamlNode& map, const std::string& key) {
  map.kind = YamlNode::Kind::Map;
  if (map.find(key) == nullptr) map.entries.push_back({.key = key});
  return *map.find(key);
}

std::string DraftEdit::key() const {
  return kind == Kind::AddVariable ? "environment." + path : path.substr(0, path.find('.'));
}

void DraftEdit::apply(YamlNode& service) const {
  if (kind == Kind::AddVariable) {
    YamlNode& variables = value_at(service, "environment");
    variables.kind = YamlNode::Kind::Map;
    variables.entries.push_back({.key = path, .value = value});
    return;
  }
  const std::size_t dot = path.find('.');
  YamlNode& outer = value_at(service, path.substr(0, dot));
  YamlNode& target = dot == std::string::npos ? outer : value_at(outer, path.substr(dot + 1));
  if (kind == Kind::Set) {
    target = value;
  } else {
    target.kind = YamlNode::Kind::List;
    target.items.push_back(value);
  }
}

std::string refusal_after(const DraftSubject& subject, std::span<const DraftEdit> edits) {
  YamlNode root =
      map_node({{"namespace", "draft"}, {"private_network", subject.is_private ? "true" : ""}});
  // Use an empty cluster, because building the default cluster would take most of the time.
  value_at(root, "cluster") = list_node({});
  value_at(root, "project") = map_node({{"name", "draft"}});
  YamlNode& list = value_at(root, subject.is_job ? "jobs" : "services");
  list = {.kind = YamlNode::Kind::List, .items = {subject.node}};
  apply_accepted(edits, list.items.front());
  const auto read = parse_stack({.text = yaml_text(root)});
  if (read) return "";
  const std::string& error = read.error().message;
  // Remove the file position from the start of the message.
  return error.substr(error.find(' ') + 1);
}

std::size_t DraftLog::begin_track(const DraftSubject& subject) {
  if (next_track_ == tracks_.size()) tracks_.push_back({.start = subject});
  Track& track = tracks_[next_track_];
  const DraftSubject& start = track.start;
  if (start.is_job != subject.is_job || start.is_private != subject.is_private ||
      !have_same_values(start.node, subject.node))
    track.edits.clear();
  return next_track_++;
}

std::optional<std::string> DraftLog::refusal_for(std::size_t track, const DraftEdit& edit) {
  Track& own = tracks_[track];
  if (!is_validated_) {
    own.edits.push_back(edit);
    return "";
  }
  while (own.next < own.edits.size()) {
    const DraftEdit& recorded = own.edits[own.next++];
    if (recorded.kind == edit.kind && recorded.path == edit.path &&
        have_same_values(recorded.value, edit.value)) {
      if (recorded.refusal != kNotValidated) return recorded.refusal;
      own.edits.clear();
      break;
    }
    // The second run has skipped this recorded edit. If the edit was refused, the service is
    // unchanged and the later verdicts still hold. If it was accepted, they are invalid.
    if (recorded.refusal.empty()) own.edits.clear();
  }
  return std::nullopt;
}

void DraftLog::validate() {
  for (Track& track : tracks_) {
    DraftSubject subject = track.start;
    std::map<std::string, std::size_t> refusals;
    validate_edits(subject, track.edits, refusals);
  }
  is_validated_ = true;
  next_track_ = 0;
}

}  // namespace meseta::convert
