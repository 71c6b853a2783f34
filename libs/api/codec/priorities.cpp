#include "api/codec/priorities.hpp"

#include <charconv>
#include <string>
#include <string_view>

#include "engine/base/try.hpp"

namespace meseta::api {

namespace {

constexpr std::string_view kOwnLabelPrefix = "meseta.";
constexpr std::size_t kQuotedSettingMax = 64;

// The value of a setting that can be given as a field or as a label.
struct LabelledSetting {
  // The field or label that gave the value, for error messages. Empty if the setting was not given.
  std::string source;
  std::string value;

  [[nodiscard]] bool given() const { return !source.empty(); }
  [[nodiscard]] std::string shown() const {
    if (value.size() <= kQuotedSettingMax) return "'" + value + "'";
    return "a value of " + std::to_string(value.size()) + " bytes";
  }
};

Result<LabelledSetting> labelled_setting(std::string_view field, bool has_field, std::string value,
                                         const mesos::v1::Labels& labels) {
  LabelledSetting setting;
  if (has_field) setting = {std::string(field), std::move(value)};
  for (const mesos::v1::Label& label : labels.labels()) {
    const std::string_view key = label.key();
    if (!key.starts_with(kOwnLabelPrefix) || key.substr(kOwnLabelPrefix.size()) != field) continue;
    const LabelledSetting next{"labels[" + label.key() + "]", label.value()};
    if (!setting.given()) setting = next;
    if (next.value == setting.value) continue;
    return refuse(next.source + ": " + next.shown() + " contradicts " + setting.shown() + " in " +
                  setting.source + "; expected one value");
  }
  return setting;
}

template <class Number>
Result<Number> number_in_setting(const LabelledSetting& setting, Number least, Number most) {
  const char* const end = setting.value.data() + setting.value.size();
  Number number = 0;
  const auto [rest, error] = std::from_chars(setting.value.data(), end, number);
  if (error == std::errc() && rest == end && least <= number && number <= most) return number;
  return refuse(setting.source + ": expected a whole number from " + std::to_string(least) +
                " to " + std::to_string(most) + ", not " + setting.shown());
}

template <class Info>
Result<std::optional<Priority>> labelled_priority(const Info& from) {
  const auto setting = labelled_setting("priority", from.has_priority(),
                                        std::to_string(from.priority()), from.labels());
  TRY(setting);
  if (!setting->given()) return std::nullopt;
  const auto priority = number_in_setting(*setting, kPriorityMin, kPriorityMax);
  TRY(priority);
  return *priority;
}

Result<Ref<AwayLimit>> labelled_away_limit(const mesos::v1::TaskInfo& from) {
  const auto group =
      labelled_setting("away_group", from.has_away_group(), from.away_group(), from.labels());
  TRY(group);
  const auto most = labelled_setting("away_max", from.has_away_max(),
                                     std::to_string(from.away_max()), from.labels());
  TRY(most);
  if (!group->given() && !most->given()) return Ref<AwayLimit>();
  if (!most->given())
    return refuse(group->source + ": needs away_max or the label meseta.away_max");
  if (!group->given()) {
    return refuse(most->source + ": needs away_group or the label meseta.away_group");
  }
  if (group->value.empty()) return refuse(group->source + ": empty; expected a name");
  const auto count = number_in_setting<std::uint32_t>(*most, 1, UINT32_MAX);
  TRY(count);
  return make_ref(AwayLimit{.group = Text(group->value), .away_max = *count});
}

bool may_have_priorities(const mesos::v1::TaskInfo& task) {
  for (const mesos::v1::Label& label : task.labels().labels()) {
    if (label.key().starts_with(kOwnLabelPrefix)) return true;
  }
  return task.has_priority() || task.has_away_group() || task.has_away_max();
}

}  // namespace

Result<std::optional<Priority>> priority_of(const mesos::v1::FrameworkInfo& from) {
  for (const mesos::v1::Label& label : from.labels().labels()) {
    if (label.key() != "meseta.away_group" && label.key() != "meseta.away_max") continue;
    return refuse("labels[" + label.key() +
                  "]: a framework cannot have an away limit; set the label on its tasks instead");
  }
  return labelled_priority(from);
}

Result<void> read_priorities(const mesos::v1::TaskInfo& from, TaskInfo& to) {
  to.priority.reset();
  to.away = nullptr;
  // This is a fast path, because this function runs for every launched task.
  if (!may_have_priorities(from)) return {};
  const auto priority = labelled_priority(from);
  TRY(priority);
  auto away = labelled_away_limit(from);
  TRY(away);
  to.priority = *priority;
  to.away = *std::move(away);
  return {};
}

void write_priorities(const TaskInfo& from, mesos::v1::TaskInfo& to) {
  if (from.priority) to.set_priority(*from.priority);
  if (!from.away) return;
  to.set_away_group(from.away->group.str());
  to.set_away_max(from.away->away_max);
}

}  // namespace meseta::api
