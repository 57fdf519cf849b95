#include "domain/concerns.hpp"

#include "text/catalogue/access.hpp"
#include "text/catalogue/concerns.hpp"
#include "text/catalogue/house/compliance.hpp"
#include "text/catalogue/house/merchants.hpp"
#include "text/catalogue/house/nettings.hpp"
#include "text/catalogue/house/recovery.hpp"

#include <algorithm>
#include <array>

namespace settled {

std::string_view to_string(Urgency urgency) {
  constexpr std::array<std::string_view, 3> names{"page", "attention", "notice"};
  return names.at(static_cast<std::size_t>(urgency));
}

std::span<const ConcernRow> concern_rows() {
  using K = ConcernKind;
  using enum Urgency;
  static const std::vector<ConcernRow> rows{
      {K::not_ready, "not_ready", page, "down", say_concern("concern_not_ready"),
       say_concern("remedy_not_ready")},
      {K::database, "database", page, "database", say_concern("concern_database"),
       say_concern("remedy_database")},
      {K::sends_stopped, "sends_stopped", page, "books", say_concern("concern_sends_stopped"),
       say_concern("remedy_sends_stopped")},
      {K::seals, "seals", page, "history", say_concern("concern_seals"), say_concern("remedy_seals")},
      {K::disk, "disk", page, "disk", say_concern("concern_disk"), say_concern("remedy_disk")},
      {K::secrets, "secrets", page, "secrets", say_concern("concern_secrets"), say_concern("remedy_secrets")},
      {K::stopped_keys, "stopped_keys", page, "secrets", say_concern("concern_stopped_keys"),
       say_concern("remedy_stopped_keys")},
      {K::unusable_connector, "unusable_connector", page, "secrets",
       say_concern("concern_unusable_connector"), say_concern("remedy_unusable_connector")},
      {K::rehearsal, "rehearsal", page, "backup", say_concern("concern_rehearsal"),
       say_concern("remedy_rehearsal")},
      {K::no_standby, "no_standby", page, "cluster", say_concern("concern_no_standby"),
       say_concern("remedy_no_standby")},
      {K::no_replica, "no_replica", page, "copies", say_concern("concern_no_replica"),
       say_concern("remedy_no_replica")},
      {K::part, "part", page, "upkeep", say_concern("concern_part"), say_concern("remedy_part")},
      {K::front, "front", page, "upkeep", say_concern("concern_front"), say_concern("remedy_front")},
      {K::stuck_money, "stuck_money", page, "breaks", say_concern("concern_stuck_money"),
       say_concern("remedy_stuck_money")},
      {K::grave_break, "grave_break", page, "breaks", say_concern("concern_grave_break"),
       say_concern("remedy_grave_break")},
      {K::shortfall, "shortfall", page, "cover", say_concern("concern_shortfall"),
       say_concern("remedy_shortfall")},
      {K::open_break, "open_break", attention, "breaks", say_concern("concern_open_break"),
       say_concern("remedy_open_break")},
      {K::connector, "connector", attention, "bank-silent", say_concern("concern_connector"),
       say_concern("remedy_connector")},
      {K::in_doubt, "in_doubt", attention, "bank-silent", say_concern("concern_in_doubt"),
       say_concern("remedy_in_doubt")},
      {K::signatures, "signatures", attention, "people", say_concern("concern_signatures"),
       say_concern("remedy_signatures")},
      {K::screening, "screening", attention, "screening", say_compliance("concern_screening"),
       say_compliance("remedy_screening")},
      {K::restore_hold, "restore_hold", attention, "backup", say_netting("concern_restore_hold"),
       say_netting("remedy_restore_hold")},
      {K::lost_transfers, "lost_transfers", attention, "backup", say_recovery("concern_lost_transfers"),
       say_recovery("remedy_lost_transfers")},
      {K::webhook_paused, "webhook_paused", attention, "nats", say_access("concern_webhook_paused"),
       say_access("remedy_webhook_paused")},
      {K::netting, "netting", attention, "netting", say_netting("concern_netting"),
       say_netting("remedy_netting")},
      {K::merchant_overdue, "merchant_overdue", attention, "merchants",
       say_merchant("concern_merchant_overdue"), say_merchant("remedy_merchant_overdue")},
      {K::hub, "hub", attention, "upkeep", say_concern("concern_hub"), say_concern("remedy_hub")},
      {K::clock, "clock", attention, "upkeep", say_concern("concern_clock"), say_concern("remedy_clock")},
      {K::job, "job", attention, "history", say_concern("concern_job"), say_concern("remedy_job")},
      {K::unread, "unread", attention, "database", say_concern("concern_unread"),
       say_concern("remedy_unread")},
      {K::dead_letters, "dead_letters", notice, "payouts", say_concern("concern_dead_letters"),
       say_concern("remedy_dead_letters")},
      {K::merchant_waits, "merchant_waits", notice, "merchants", say_merchant("concern_merchant_waits"),
       say_merchant("remedy_merchant_waits")},
      {K::suspense, "suspense", notice, "breaks", say_concern("concern_suspense"),
       say_concern("remedy_suspense")},
      {K::funded_by_hand, "funded_by_hand", notice, "breaks", say_concern("concern_funded_by_hand"),
       say_concern("remedy_funded_by_hand")},
      {K::no_cover, "no_cover", notice, "cover", say_concern("concern_no_cover"),
       say_concern("remedy_no_cover")},
      {K::no_list, "no_list", notice, "screening", say_compliance("concern_no_list"),
       say_compliance("remedy_no_list")},
      {K::no_statement, "no_statement", notice, "statements", say_concern("concern_no_statement"),
       say_concern("remedy_no_statement")},
      {K::one_copy, "one_copy", notice, "copies", say_concern("concern_one_copy"),
       say_concern("remedy_one_copy")},
      {K::no_backup, "no_backup", notice, "upkeep", say_concern("concern_no_backup"),
       say_concern("remedy_no_backup")},
      {K::unsealed, "unsealed", notice, "upkeep", say_concern("concern_unsealed"),
       say_concern("remedy_unsealed")},
      {K::renewal, "renewal", notice, "secrets", say_concern("concern_renewal"),
       say_concern("remedy_renewal")},
      {K::delivery, "delivery", notice, "nats", say_concern("concern_delivery"),
       say_concern("remedy_delivery")},
      {K::calendar, "calendar", notice, "upkeep", say_concern("concern_calendar"),
       say_concern("remedy_calendar")},
  };
  return rows;
}

const ConcernRow& row_of(ConcernKind kind) {
  const auto rows = concern_rows();
  const auto row = std::ranges::find(rows, kind, &ConcernRow::kind);
  ensure(row != rows.end(), "each kind of concern has its row");
  return *row;
}

}  // namespace settled
