#include "cli/linux/mesos/mesos_translation.hpp"

#include <algorithm>
#include <boost/algorithm/string.hpp>
#include <map>
#include <utility>

#include "backends/linux/io/coordination/store_url.hpp"
#include "cli/flags/flag_text.hpp"
#include "engine/base/try.hpp"

namespace meseta::cli {

namespace {

// Maps Mesos isolators to the Meseta isolators that replace them. An empty list means that every
// Meseta container has the feature without an isolator.
const std::map<std::string, std::vector<std::string>> kOtherIsolators{
    {"appc/runtime", {}},
    {"cgroups", {"cgroups/cpu", "cgroups/mem"}},
    {"cgroups/all",
     {"cgroups/cpu", "cgroups/mem", "cgroups/pids", "cgroups/blkio", "cgroups/devices"}},
    {"docker/runtime", {}},
    {"environment_secret", {}},
    {"filesystem/posix", {}},
    {"posix/cpu", {}},
    {"posix/disk", {"disk/du"}},
    {"posix/mem", {}},
    {"process", {}},
    {"volume/host_path", {}},
    {"volume/sandbox_path", {}},
    {"volume/secret", {}}};

std::string isolation_of(const std::string& list) {
  std::vector<std::string> given;
  std::vector<std::string> names;
  boost::split(given, list, boost::is_any_of(","));
  for (std::string& name : given) {
    boost::trim(name);
    const auto other = kOtherIsolators.find(name);
    for (const std::string& own :
         other == kOtherIsolators.end() ? std::vector{name} : other->second) {
      if (!own.empty() && std::count(names.begin(), names.end(), own) == 0) names.push_back(own);
    }
  }
  return boost::join(names, ",");
}

Result<std::string> masters_of(const std::string& value) {
  auto text = flag_text("master", value);
  if (text) boost::trim(*text);
  if (!text || is_store_url(*text)) return text;
  boost::erase_first(*text, "master@");
  return text->find(':') == std::string::npos ? *text + ":5050" : *text;
}

// Returns the setting with its name and value converted for Meseta. An empty value in the result
// means that no flag needs to be set.
Result<MesosSetting> converted(const MesosFlag& flag, MesosSetting setting) {
  setting.name = flag.meseta_name();
  Result<std::string> value = setting.value;
  if (flag.name == "isolation") {
    value = flag_text("isolation", setting.value).transform(isolation_of);
  } else if (flag.name == "master") {
    value = masters_of(setting.value);
  } else if (flag.name == "ip_discovery_command" || flag.name == "ip6_discovery_command") {
    value = output_of_script(setting.value).transform([](const auto& ip) {
      return boost::trim_copy(ip);
    });
    if (value && value->empty()) value = refuse("it printed no address");
  } else if (flag.name == "docker_registry" && setting.value.starts_with('/')) {
    setting.name = "images-dir";
  }
  TRY(value);
  setting.value = *std::move(value);
  return setting;
}

bool is_usual(const MesosFlag& flag, const std::string& value) {
  return !flag.usual.empty() && (value == flag.usual || bool_text(value) == flag.usual);
}

class Translator {
 public:
  Translator(MesosDaemon daemon, const CommandLine& line, const MesosSettings& settings)
      : daemon_(daemon), line_(line) {
    const auto quorum = std::find_if(settings.begin(), settings.end(),
                                     [](const MesosSetting& one) { return one.name == "quorum"; });
    only_master_ = quorum != settings.end() && quorum->value == "1";
  }

  void add(const MesosSetting& setting) {
    const MesosFlag* const flag = find_mesos_flag(daemon_, setting.name);
    const auto [first, is_new] =
        places_.emplace(flag == nullptr ? setting.name : std::string(flag->name), setting.place);
    if (!is_new && first->second != setting.place) return;
    const Result<void> done = is_new ? apply(flag, setting) : refuse("it is given more than once");
    if (!done) errors_.push_back(message_prefix(setting) + done.error().message);
  }

  Result<MesosTranslation> finish() {
    if (errors_.empty()) return std::move(translation_);
    return refuse(boost::join(errors_, "\nmeseta: "));
  }

 private:
  static std::string message_prefix(const MesosSetting& setting) {
    return (setting.place.empty() ? "" : setting.place + ": ") + "--" + setting.name + ": ";
  }

  Result<void> apply(const MesosFlag* flag, const MesosSetting& setting) {
    if (flag == nullptr) return set(setting);
    if (is_usual(*flag, setting.value)) return {};
    if (flag->name == "zk" && only_master_) {
      if (!setting.value.empty()) translation_.zk_of_only_master = setting;
      return {};
    }
    if (flag->fate == MesosFlag::Fate::Refused) return refuse(std::string(flag->words));
    if (flag->fate == MesosFlag::Fate::Ignored) return warn(setting, flag->words);
    const auto own = converted(*flag, setting);
    TRY(own);
    return own->value.empty() ? Result<void>() : set(*own);
  }

  Result<void> warn(const MesosSetting& setting, std::string_view why) {
    translation_.warnings.push_back(message_prefix(setting) + "ignored: " + std::string(why));
    return {};
  }

  // Adds a Meseta flag to the result. Several Mesos flags can map to the same Meseta flag, so the
  // flag may already be set.
  Result<void> set(MesosSetting setting) {
    const Flag* const flag = line_.find(setting.name);
    if (flag == nullptr) {
      const std::string near = line_.nearest(setting.name);
      return refuse("unknown flag" + (near.empty() ? "" : "; did you mean --" + near + "?"));
    }
    const bool is_bool = flag->value.empty() || flag->value == kBool;
    setting.name = flag->name;
    if (is_bool) setting.value = bool_text(setting.value);
    const auto other =
        std::find_if(translation_.flags.begin(), translation_.flags.end(),
                     [&](const MesosSetting& one) { return one.name == flag->name; });
    if (other == translation_.flags.end()) {
      translation_.flags.push_back(std::move(setting));
    } else if (is_bool) {
      // The boolean flags that can be set twice all turn on authentication, so `true` takes
      // precedence.
      if (setting.value != "false") *other = std::move(setting);
    } else if (other->value != setting.value) {
      // Do not show a store URL, because it can contain a password.
      const std::string shown = flag->name == "store" ? "another URL" : "'" + other->value + "'";
      return refuse("it sets --" + flag->name + ", which another flag sets to " + shown +
                    "; specify only one of them");
    }
    return {};
  }

  MesosDaemon daemon_;
  const CommandLine& line_;
  bool only_master_ = false;
  // For each flag name, the place that supplied the setting that takes precedence.
  std::map<std::string, std::string> places_;
  MesosTranslation translation_;
  std::vector<std::string> errors_;
};

}  // namespace

Result<MesosTranslation> translate_mesos(MesosDaemon daemon, const CommandLine& line,
                                         const MesosSettings& settings) {
  Translator translator(daemon, line, settings);
  for (const MesosSetting& setting : settings) translator.add(setting);
  return translator.finish();
}

}  // namespace meseta::cli
