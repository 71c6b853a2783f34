#include "model/convert/service_draft.hpp"

#include <algorithm>
#include <cctype>

#include "engine/resources/text_cursor.hpp"
#include "model/convert/draft_log.hpp"
#include "services/stack.hpp"
#include "text/yaml_text.hpp"

namespace meseta::convert {

namespace {

// The maximum length of a derived name. It leaves space for the number that unused_name() may
// append.
constexpr std::size_t kDraftNameBytesMax = 57;

static_assert(kDraftServicesMax == services::kServicesMax);

void append_at(YamlNode& map, const std::string& key, YamlNode item) {
  YamlNode& list = value_at(map, key);
  list.kind = YamlNode::Kind::List;
  list.items.push_back(std::move(item));
}

}  // namespace

YamlNode text_node(const std::string& text) {
  const bool plain = std::all_of(text.begin(), text.end(), [](unsigned char c) {
    return std::isalnum(c) != 0 ||
           std::string_view("_-./:=").find(static_cast<char>(c)) != std::string_view::npos;
  });
  return {.kind = YamlNode::Kind::Scalar,
          .text = text,
          .quoted = !plain || text.ends_with(':') || text.ends_with('-')};
}

YamlNode list_node(const std::vector<std::string>& texts) {
  YamlNode list{.kind = YamlNode::Kind::List};
  for (const std::string& text : texts) list.items.push_back(text_node(text));
  return list;
}

YamlNode map_node(const std::vector<std::pair<std::string, std::string>>& texts) {
  YamlNode map{.kind = YamlNode::Kind::Map};
  for (const auto& [key, text] : texts) {
    if (!text.empty()) value_at(map, key) = text_node(text);
  }
  return map;
}

std::string to_valid_name(const std::string& name) {
  std::string label;
  for (const char c : name.substr(0, kDraftNameBytesMax)) {
    if (std::isalnum(static_cast<unsigned char>(c)) != 0) {
      label += static_cast<char>(std::tolower(c));
    } else if (!label.empty() && (c == '-' || !label.ends_with('-'))) {
      label += '-';
    }
  }
  label.erase(label.find_last_not_of('-') + 1);
  return label.empty() ? "app" : label;
}

std::vector<std::string> split_text(char separator, const std::string& text) {
  std::vector<std::string> parts(1);
  for (const char c : text) {
    if (c == separator) {
      parts.emplace_back();
    } else {
      parts.back() += c;
    }
  }
  return parts;
}

bool ServiceDraft::is_valid(const DraftEdit& edit, const ForeignValue& from) {
  std::size_t& refusals = refusals_[edit.key()];
  if (refusals >= kRefusalsPerKeyMax) {
    from.reject(std::to_string(refusals) + " earlier values of this key have been left out");
    return false;
  }
  const bool is_variable = edit.kind == DraftEdit::Kind::AddVariable;
  const auto subject = [&]() -> DraftSubject {
    return {is_variable ? map_node({{"name", "draft"}, {"image", "draft"}}) : node_, job_,
            is_private_, is_variable};
  };
  std::optional<std::string> refusal;
  if (DraftLog* const log = from.log()) {
    std::optional<std::size_t>& track = is_variable ? variables_track_ : track_;
    if (!track) track = log->begin_track(subject());
    refusal = log->refusal_for(*track, edit);
  }
  if (!refusal) refusal = refusal_after(subject(), {&edit, 1});
  if (refusal->empty()) return true;
  ++refusals;
  from.reject(*refusal);
  return false;
}

bool ServiceDraft::change(const DraftEdit& edit, const ForeignValue& from) {
  if (!is_valid(edit, from)) return false;
  edit.apply(node_);
  return true;
}

bool ServiceDraft::set(const std::string& path, YamlNode value, const ForeignValue& from) {
  return change({DraftEdit::Kind::Set, path, std::move(value)}, from);
}

bool ServiceDraft::append(const std::string& key, YamlNode item, const ForeignValue& from) {
  return change({DraftEdit::Kind::Append, key, std::move(item)}, from);
}

void ServiceDraft::copy(const std::string& path, const ForeignValue& from,
                        const std::string& unit) {
  if (!from.peek().empty()) set(path, text_node(from.text() + unit), from);
}

void ServiceDraft::set_variable(const std::string& name, const std::string& value,
                                const ForeignValue& from) {
  if (!is_valid({DraftEdit::Kind::AddVariable, name, text_node(value)}, from)) return;
  variables_.push_back(name + "=" + value);
  names_.insert(name);
}

bool ServiceDraft::add_port(Port port, const ForeignValue& from) {
  const std::uint64_t host = read_number(port.host).value_or(0);
  if (host < 31'000 || host > 32'000) {
    if (!port.host.empty() && port.host != "0" && !job_) {
      from.note("gets an arbitrary port on its agent, not " + port.host +
                "; add `host` if the agents offer that port");
    }
    port.host.clear();
  }
  YamlNode map = map_node({{"port", port.inner},
                           {"host", port.host},
                           {"name", port.name},
                           {"protocol", port.protocol == "tcp" ? "" : port.protocol}});
  return append("ports", map.entries.size() == 1 ? text_node(port.inner) : std::move(map), from);
}

std::string StackDraft::unused_name(const std::string& name) const {
  std::string label = to_valid_name(name);
  for (int number = 2; services_.contains(label); ++number) {
    label = to_valid_name(name) + "-" + std::to_string(number);
  }
  return label;
}

void StackDraft::add(const std::string& id, ServiceDraft service) {
  service.number_ = ids_.size();
  dependencies_.emplace_back().awaited.set(service.number_);
  ids_.push_back(id);
  names_[id] = service.name();
  services_.emplace(names_[id], std::move(service));
}

ServiceDraft* StackDraft::find(const std::string& id) {
  return names_.contains(id) ? &services_.at(names_[id]) : nullptr;
}

bool StackDraft::add_dependency(ServiceDraft& service, const std::string& id, bool wants_address,
                                const ForeignValue& from) {
  const ServiceDraft* const other = find(id);
  if (other == nullptr) {
    from.leave_out(quote_input(id) + " is not among the converted services");
    return false;
  }
  const auto& awaited = dependencies_[other->number_].awaited;
  if (awaited[service.number_]) {
    from.note("cannot wait for " + quote_input(id) + ", as that would be a cycle");
    return false;
  }
  if (!dependencies_[service.number_].awaited[other->number_])
    dependencies_[other->number_].waiters.push_back(service.number_);
  // Add the other service's dependencies to `service` and to all services that wait for `service`.
  // A service that already waits for the other service has them all, so the search stops there.
  for (std::vector<std::size_t> left{service.number_}; !left.empty();) {
    Dependencies& next = dependencies_[left.back()];
    left.pop_back();
    if (next.awaited[other->number_]) continue;
    next.awaited |= awaited;
    left.insert(left.end(), next.waiters.begin(), next.waiters.end());
  }
  service.awaited_[other->name()] = wants_address && !other->is_job();
  return true;
}

std::string StackDraft::text() const {
  YamlNode root =
      map_node({{"namespace", namespace_name}, {"private_network", private_network ? "true" : ""}});
  if (project.kind == YamlNode::Kind::Map) value_at(root, "project") = project;
  for (const std::string& id : ids_) {
    const ServiceDraft& service = services_.at(names_.at(id));
    YamlNode node = service.node_;
    if (!service.variables_.empty()) value_at(node, "environment") = list_node(service.variables_);
    if (!service.sensitive_.empty()) value_at(node, "sensitive") = list_node(service.sensitive_);
    for (const auto& [name, used] : service.awaited_) {
      append_at(node, used ? "uses" : "depends_on", text_node(name));
      if (!used && service.only_started_.contains(name))
        append_at(node, "only_started", text_node(name));
    }
    append_at(root, service.job_ ? "jobs" : "services", std::move(node));
  }
  return yaml_text(root);
}

}  // namespace meseta::convert
