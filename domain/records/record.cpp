#include "domain/records/record.hpp"

#include <algorithm>
#include <array>

namespace settled {
namespace {
constexpr std::array<std::string_view, 3> state_names{"in_force", "proposed", "rejected"};

/// The version that holds; it may be a removal.
const Record* holding(std::span<const Record> versions, Micros now) {
  const Record* found = nullptr;
  for (const Record& one : versions)
    if (one.state == RecordState::in_force && one.valid_from <= now &&
        (!found || found->valid_from <= one.valid_from))
      found = &one;
  return found;
}
}  // namespace

std::string_view to_string(RecordState state) { return state_names.at(static_cast<std::size_t>(state)); }

std::optional<RecordState> record_state_from(std::string_view text) {
  const auto at = std::find(state_names.begin(), state_names.end(), text);
  if (at == state_names.end()) return std::nullopt;
  return static_cast<RecordState>(at - state_names.begin());
}

void Records::add(Record record) {
  auto& versions = all_[{record.kind, record.name}];
  ensure(record.version == static_cast<std::int64_t>(versions.size()) + 1,
         "the versions of a record have no gaps");
  versions.push_back(std::move(record));
}

std::span<const Record> Records::history(std::string_view kind, std::string_view name) const {
  const auto at = all_.find(Name{kind, name});
  return at == all_.end() ? std::span<const Record>{} : std::span<const Record>(at->second);
}

const Record* Records::in_force(std::string_view kind, std::string_view name, Micros now) const {
  const Record* found = holding(history(kind, name), now);
  return found && !found->removed() ? found : nullptr;
}

const Record* Records::proposed(std::string_view kind, std::string_view name) const {
  const auto versions = history(kind, name);
  return !versions.empty() && versions.back().state == RecordState::proposed ? &versions.back() : nullptr;
}

std::vector<const Record*> Records::in_force(std::string_view kind, Micros now) const {
  std::vector<const Record*> found;
  for (const auto name : names(kind))
    if (const Record* one = in_force(kind, name, now)) found.push_back(one);
  return found;
}

std::vector<const Record*> Records::proposals() const {
  std::vector<const Record*> open;
  for (const auto& [name, versions] : all_)
    if (versions.back().state == RecordState::proposed) open.push_back(&versions.back());
  return open;
}

std::vector<std::string_view> Records::names(std::string_view kind) const {
  std::vector<std::string_view> found;
  for (auto at = all_.lower_bound(Name{kind, ""}); at != all_.end() && at->first.first == kind; ++at)
    found.emplace_back(at->first.second);
  return found;
}

const RecordType* record_type(std::string_view name) {
  for (const RecordType& type : record_types())
    if (type.name == name) return &type;
  return nullptr;
}

std::string shown_text(const Record& proposal, const Records& records) {
  std::string text =
      proposal.kind + " \"" + proposal.name + "\", version " + std::to_string(proposal.version);
  text += proposal.removed() ? "\nremove it" : "\nset it to " + proposal.value;
  const Record* now = holding(records.history(proposal.kind, proposal.name), proposal.at);
  text += "\nnow it is " + (now && !now->removed() ? now->value : std::string("not there"));
  text += proposal.valid_from > proposal.at ? "\nvalid from " + rfc3339(proposal.valid_from)
                                            : std::string("\nvalid from the approval on");
  if (!proposal.reason.empty()) text += "\nreason: " + proposal.reason;
  return text + "\nasked for by " + proposal.changed_by;
}
}  // namespace settled
