#include "runtime/parts/compliance.hpp"

#include "actors/list_loader.hpp"
#include "runtime/parts/parts.hpp"
#include "security/digest.hpp"
#include "text/catalogue/house/compliance.hpp"

namespace settled {
namespace {
bool has_lists(const PartContext& context) {
  return context.process.blocked_list.now() ||
         !context.records.get()->in_force(screening_list_type.name, at_any_time).empty();
}
}  // namespace

void start_list_loader(PartContext& context) {
  const ListLoaderSettings settings{
      .ledger = context.actors.ledger,
      .clock = context.clock,
      .digest = [](std::string_view bytes) { return sha256(bytes); },
      .read_blocked_file = [&context] { return context.process.blocked_list.read(); },
      .has_lists = [&context] { return has_lists(context); },
      .goes_on = [&context] { return context.goes_on(); },
      .on_concerns =
          [&context](std::vector<Concern> all) { context.screening_concerns.set(std::move(all)); }};
  context.actors.lists =
      context.supervision.start<caf::detached>({ActorKind::reconciler, "list_loader"}, list_loader, settings);
}

void add_screening_concerns(const PartContext& context, std::vector<Concern>& all) {
  std::ranges::copy(*context.screening_concerns.get(), std::back_inserter(all));
  if (!has_production_rules(context.config.environment)) return;
  if (!has_lists(context)) all.push_back({ConcernKind::no_list, "", say_compliance("no_list_loaded")});
  const auto oldest = to_string(utc_day_of(context.clock()) - context.config.concerns.list_age);
  for (const auto records = context.records.get();
       const Record* list : records->in_force(screening_list_type.name, at_any_time))
    if (const auto date = list_version_from(*list).date; date < oldest)
      all.push_back({ConcernKind::no_list, list->name, say_compliance("list_is_old", list->name, date)});
}

}  // namespace settled
