#include "domain/books/own_transfer.hpp"

#include "domain/input.hpp"
#include "domain/reconciliation/open_items.hpp"
#include "domain/settlements/kinds.hpp"
#include "text/catalogue/house/books.hpp"
#include "text/words.hpp"

namespace settled {
namespace {
constexpr std::array<std::string_view, 3> own_types{"transfer", "sweep", "refill"};

/// Two references tell two transfers apart only if both were made in the same way: a bank gives its own to
/// one of ours.
bool looks_the_same(const Settlement& fresh, const OwnTransfer& other) {
  const Settlement& was = other.settlement;
  if (other.from() != fresh.credit_account || other.to() != fresh.order.payee.account ||
      was.order.amount != fresh.order.amount)
    return false;
  if (was.order.flow == fresh.order.flow && !was.order.obligation_id.empty() &&
      !fresh.order.obligation_id.empty())
    return false;
  return other.is_under_way() || utc_day_of(was.created_at) == utc_day_of(fresh.created_at);
}
}  // namespace

std::string_view to_string(OwnType type) { return own_types.at(static_cast<std::size_t>(type)); }
std::optional<OwnType> own_type_from(std::string_view text) { return named<OwnType>(own_types, text); }

std::string_view to_string(OwnState state) {
  constexpr std::array<std::string_view, 7> names{"awaits_approval", "sending", "in_transit", "completed",
                                                  "returned",        "failed",  "written_off"};
  return names.at(static_cast<std::size_t>(state));
}

SettlementOrder own_transfer_order(AccountId from, AccountId to, Money amount) {
  return {.payer = {.account = from},
          .payee = {.account = to},
          .amount = amount,
          .method = amount.currency.code() == "EUR" ? Method::SEPA : Method::LOCAL_ACH,
          .flow = Flow::own_transfer};
}

std::int64_t amount_gone(const Settlement& s) {
  return s.status != Status::COMPLETED || s.compensated_by ? 0 : s.order.amount.minor - s.returned;
}

OwnState OwnTransfer::state() const {
  const Settlement& s = settlement;
  if (s.waiting == Waiting::compliance) return OwnState::awaits_approval;
  if (!final_status(s.status)) return OwnState::sending;
  if (s.status != Status::COMPLETED) return OwnState::failed;
  if (amount_gone(s) == 0) return OwnState::returned;
  if (written_off) return OwnState::written_off;
  return debit_shown && credit_shown ? OwnState::completed : OwnState::in_transit;
}

std::optional<Refusal> has_gone_for_good(const OwnTransfer& transfer, bool may_be_back) {
  const bool is_debited = transfer.debit_shown || !needs_no_rail(transfer.settlement->order);
  if (!transfer.credit_shown && (may_be_back || !is_debited)) return std::nullopt;
  return Refusal{Errc::illegal_transition, input::subject,
                 say_books("own_has_gone", transfer.settlement->id.text()), say_books("recall_or_way_back")};
}

std::optional<Refusal> repeats_one_of(const Settlement& fresh, std::span<const OwnTransfer> earlier) {
  const SettlementOrder& order = fresh.order;
  const auto reference = bare_reference(order.obligation_id);
  for (const OwnTransfer& other : earlier) {
    if (other.committed() == 0) continue;
    const Settlement& was = other.settlement;
    const bool same_payee = other.to() == order.payee.account;
    if (!reference.empty() && (same_payee || other.from() == fresh.credit_account) &&
        (reference == bare_reference(was.order.obligation_id) || reference == bare_reference(was.reference)))
      return Refusal{Errc::reference_exists, input::reference,
                     say_books("own_reference_taken", was.id.text()), say_books("own_other_reference")};
    if (order.own.type == OwnType::refill && same_payee && other.is_under_way())
      return Refusal{Errc::obligation_exists, input::to, say_books("refill_under_way", was.id.text()),
                     say_books("wait_for_arrival")};
    if (!order.allow_repeat && looks_the_same(fresh, other))
      return Refusal{Errc::obligation_exists, input::amount, say_books("own_equal", was.id.text()),
                     say_books("own_say_again")};
  }
  return std::nullopt;
}

const RecordType own_arrival_type{.name = "own_arrival",
                                  .purpose = "the arrival of a treasury transfer, if it may close a break",
                                  .check = [](const RecordCheck&) {},
                                  .changed_with = Scope::treasury_write,
                                  .two_people = true,
                                  .at_once = true,
                                  .changed_at = "POST /api/v1/own-transfers/{id}/arrival"};
}  // namespace settled
