#include "domain/reconciliation/differences.hpp"

#include "domain/clock.hpp"
#include "domain/payouts/bank_reasons.hpp"
#include "domain/rails/rail.hpp"
#include "domain/settlements/kinds.hpp"
#include "domain/settlements/payer_charge.hpp"

#include <algorithm>
#include <cstdlib>
#include <map>

namespace settled {
namespace {
/// A line with our reference and no payment may be that payment, lost in a restore, for "school fees".
bool is_charge(const LeftItem& line) {
  if (!line.charge || line.amount == line.payment.posting) return false;
  return line.payment.id ? line.amount + line.charges != line.payment.posting : !line.ours;
}

/// Fees and our own refunds may have the sale's reference too. So the operator must mark the line as a
/// reversal, or it must debit the whole sale.
bool reverses_sale(const LeftItem& line) {
  const PaymentOfLine& sale = line.payment;
  return sale.seller && sale.posting > 0 && line.amount < 0 && !line.is_like_our_refund &&
         (sale.status == Status::COMPLETED || !final_status(sale.status)) &&
         (line.reversal || line.amount == -sale.posting);
}

/// The details of breaks go into the event log, so they have no names and no texts of the statement.
class Explainer {
 public:
  Explainer(const Leftovers& left, Currency currency) : left_(left), currency_(currency) {
    for (const UnknownDebit& debit : left.debits_in_suspense) count_loss(debit);
    for (const UnbookedFees& fees : left.fees) count_loss({fees.unnamed});
    for (const LeftItem& item : left.items)
      if (item.name.of == ItemName::Of::line && !item.payment.id && !item.ours) count_stranger(item);
    for (const LeftItem& item : left.items)
      if (item.name.of == ItemName::Of::line && item.payment.id && !goes_with_payment(item))
        taken_back_.insert(item.payment.id);
    for (const LeftItem& item : left.items)
      if (item.lacks_line) funded_in_doubt_.insert(item.beneficiary.account);
    for (const LeftItem& item : left.items)
      if (item.name.of == ItemName::Of::gap)
        gap_ = item.amount;
      else if (item.name.of == ItemName::Of::opening)
        opening_ = std::min<std::int64_t>(item.amount, 0);
  }

  Consequences run() {
    explain_payments();
    explain_arrivals();
    for (const UnbookedFees& fees : left_.fees) explain_fees(fees);
    for (const LeftItem& item : left_.items) {
      if (explained_.contains(&item)) continue;
      if (item.name.of == ItemName::Of::gap)
        add(difference::unexplained, item,
            "the bank's balance of " + day_text(item.day) + " is " + money(item.amount) +
                (item.amount > 0 ? " more" : " less") +
                " than its lines explain. A statement is missing or wrong: import it before you book this.");
      else if (item.name.of == ItemName::Of::opening)
        add(difference::opening_differs, item,
            "the first statement opens with " + money(item.amount) + (item.amount > 0 ? " more" : " less") +
                " than the books had.");
      else if (item.name.of == ItemName::Of::entry)
        explain_entry(item);
      else if (item.standing == ItemStanding::differs)
        explain_amount(item, item.amount);
      else if (item.standing == ItemStanding::parted)
        add(difference::unknown_to_us, item, booking(item) + "A person has undone its match.");
      else if (reverses_sale(item))
        explain_reversal(item);
      else if (is_charge(item))
        explain_charge(item);
      else if (item.own_transfer)
        add(difference::unknown_to_us, item,
            booking(item) + "It names the treasury transfer " + item.own_transfer.text() +
                ", of which nothing more is expected. If it was written off, book this credit and that loss "
                "to cost.");
      else if (item.payment.id)
        explain_payment(item);
      else if (!item.of_hub_notice)
        explain_stranger(item);
    }
    return std::move(out_);
  }

 private:
  void count_loss(const UnknownDebit& debit) {
    if (!checked_add(lost_, debit.amount)) return;  // it is larger than any credit already
    lost_ += debit.amount;
    if (debit.is_reversal) reversed_ += debit.amount;
  }

  /// What looks like a charge counts too: a reversal repeats the payer's words, such as "school fees".
  void count_stranger(const LeftItem& line) {
    if (line.amount < 0 && !line.of_hub_notice) count_loss({-line.amount, line.reversal});
    if (line.amount <= 0) return;
    Credits& own = credits_of_.try_emplace(line.beneficiary.account, Credits{0, line.amount}).first->second;
    own = {own.count + 1, std::min(own.smallest, line.amount)};
  }

  /// Its break keeps refunds and settlements from paying the sale out until the reversal is booked.
  void explain_reversal(const LeftItem& line) {
    const PaymentOfLine& sale = line.payment;
    StatementBreak& found =
        add(difference::returned, line, booking(line) + "It reverses the sale " + sale.id.text() + '.');
    if (sale.refundable <= 0) {
      found.detail += " All of that was refunded or reversed before, so the customer may have it twice.";
      return;
    }
    found.book_to = sale.seller;
    // Matching would not join a line that reads like a charge with the booking of a part of it.
    const bool fits = !line.charge || -line.amount <= sale.refundable;
    if (line.evidence && !line.disputed && fits && reversed_sales_.insert(sale.id).second)
      out_.reversals.push_back({sale.id, line.name.id, -line.amount});
  }

  /// People decide about any other debit with the reference of a sale.
  static void propose_as_reversal(StatementBreak& found, const LeftItem& line) {
    const PaymentOfLine& sale = line.payment;
    if (line.is_like_our_refund) {
      found.detail += " If it is our own refund, match it with that entry. If it is a reversal, book it to " +
                      sale.seller.text() + '.';
    } else if (sale.refundable > 0) {
      found.book_to = sale.seller;
      found.detail += " If it is a fee and not a reversal, book it to cost.";
    }
  }

  static bool goes_with_payment(const LeftItem& line) {
    return (line.amount < 0) == (line.payment.posting < 0) && !line.reversal;
  }

  std::string money(std::int64_t minor) const { return format_for_people(std::abs(minor), currency_); }

  std::string booking(const LeftItem& line) const {
    return std::string(line.amount < 0 ? "the bank debited " : "the bank credited ") + money(line.amount) +
           " on " + day_text(line.day) +
           (line.evidence ? ". " : ", by a file that was not accepted when this was found. ") +
           (line.may_repeat == 0
                ? ""
                : "It may be line " + std::to_string(line.may_repeat) + " again: ask the bank. ") +
           (line.has_failed_elsewhere ? "Another file says that it has failed: ask the bank. " : "");
  }

  StatementBreak& add(const char* kind, const LeftItem& item, std::string detail) {
    return out_.breaks.emplace_back(StatementBreak{.kind = kind,
                                                   .item = item.name,
                                                   .posting = item.amount,
                                                   .payment = item.payment.id,
                                                   .reference = item.reference,
                                                   .detail = std::move(detail)});
  }

  void propose_as_cost(StatementBreak& found) const {
    found.is_cost = true;
    found.book_to = left_.cost;
  }

  /// A reversal repeats the payer's words, such as "school fees".
  void explain_charge(const LeftItem& line) {
    if (line.is_like_a_credit)
      add(difference::bank_charge, line,
          booking(line) + "It reads like a charge, but it may take a customer's credit back: ask the bank.");
    else
      propose_as_cost(add(difference::bank_charge, line, booking(line) + "It is a charge."));
  }

  /// Agreed fees wait without a break until their statement is accepted.
  void explain_fees(const UnbookedFees& fees) {
    const bool is_taken_back = fees.amount < 0;
    if (fees.agreed && !fees.evidence && !is_taken_back) return;
    if (fees.agreed) out_.fees.push_back(fees);
    const auto stated = "the statement of " + day_text(fees.day) + " states " +
                        (fees.count == 1 ? "a fee of " : std::to_string(fees.count) + " fees of, in all, ") +
                        money(fees.amount);
    propose_as_cost(
        add(difference::bank_charge, {.name = fees.name(), .amount = -fees.amount},
            is_taken_back ? "fees of " + money(fees.amount) + " were booked for " + day_text(fees.day) +
                                ", and no statement has them any more."
            : fees.agreed ? stated + ", which the account lacks in our books. Record its top-up."
                          : stated + ", which no connector's price covers. If your contract does, record a " +
                                "connector_price, and later fees need no approval."));
  }

  void explain_arrivals() {
    out_.arrivals = arrivals_in(left_);
    for (const OwnTransfer& transfer : left_.awaited)
      for (const LeftItem* line : lines_of_arrival(transfer, left_)) {
        if (holds_nothing(transfer.settlement->status) && !needs_no_rail(transfer.settlement->order))
          continue;
        explained_.insert(line);
        // The word of the bank that pays is still to come.
        if (!holds_nothing(transfer.settlement->status) && !transfer.awaits_arrival()) continue;
        add(difference::unknown_to_us, *line,
            booking(*line) + "It may be of the treasury transfer " + transfer.settlement->id.text() + " of " +
                money(transfer.committed()) +
                ". Do not book it: accept its file, wait for the rest, or confirm that arrival.");
      }
  }

  /// What is left of one payment, besides its own debit.
  struct SecondWay {
    std::vector<const LeftItem*> debits, odd_debits, credits, entries, all;
    bool shares_a_line = false;
  };

  void explain_payments() {
    std::map<SettlementId, SecondWay> ways;
    for (const LeftItem& item : left_.items) {
      if (!left_.payments.contains(item.payment.id) || item.standing == ItemStanding::parted) continue;
      SecondWay& way = ways[item.payment.id];
      way.shares_a_line = way.shares_a_line || item.is_part;
      way.all.push_back(&item);
      if (item.name.of == ItemName::Of::entry)
        way.entries.push_back(&item);
      else if (item.line_amount > 0)
        way.credits.push_back(&item);
      else if (item.standing == ItemStanding::alone ? item.amount <= item.payment.posting || item.reversal
                                                    : item.line_amount == item.payment.posting)
        way.debits.push_back(&item);
      else if (!item.charge)
        way.odd_debits.push_back(&item);
    }
    for (const auto& [id, payment] : left_.payments) {
      const Position certain = position_of(payment.settlement, payment.facts, Reliance::certain);
      if (certain.recovered > 0 || certain.to_payer > 0 || payment.awaits_statement)
        out_.to_settle.push_back(id);
      if (const auto way = ways.find(id); way != ways.end()) explain_by_facts(payment, way->second);
    }
    out_.to_settle.insert(out_.to_settle.end(), left_.returned_in_flight.begin(),
                          left_.returned_in_flight.end());
  }

  /// False while the statement that must show a booking of that time may still come.
  bool is_due(Micros booked) const { return booked / micros(std::chrono::days(1)) <= left_.last_due; }

  bool report_has_time(const LeftPayment& payment) const {
    return only_reported(payment.facts) > 0 &&
           std::ranges::any_of(payment.facts, [&](const PaymentFact& fact) {
             return fact.kind == FactKind::returned && fact.channel == FactChannel::report &&
                    !is_due(fact.at);
           });
  }

  /// A return may come in parts, so a line with one of them does not show that the others are missing.
  bool compensation_has_time(const Settlement& s) const {
    return s.compensated_by && !is_due(time_of_id(s.compensated_by.uuid));
  }

  static bool is_advised(const LeftPayment& payment, const LeftItem& line) {
    return line.evidence && std::ranges::any_of(payment.facts, [&](const PaymentFact& fact) {
             return fact.channel == FactChannel::advice && fact.kind == FactKind::debited &&
                    fact.bank_id == line.name.text();
           });
  }

  /// Only the final statement shows whether there was a copy.
  static bool copy_is_advised(const LeftPayment& payment) {
    return std::ranges::any_of(payment.facts, [](const PaymentFact& fact) {
      return fact.kind == FactKind::returned && fact.channel == FactChannel::advice &&
             class_of_reason(fact.code) == ReasonClass::duplicate;
    });
  }

  /// Its earlier debit has come back, and people have decided nothing that still stands.
  static bool is_paid_late_again(const LeftPayment& payment, const LeftItem& line) {
    const auto is_denied = [](const PaymentFact& fact) {
      return fact.kind == FactKind::debited && fact.amount < 0;
    };
    return payment.settlement->status == Status::ROLLED_BACK && line.evidence && line.line_amount < 0 &&
           set_aside(payment.facts) == 0 && set_aside(payment.facts, false) == 0 &&
           std::ranges::none_of(payment.facts, is_denied);
  }

  void explain_by_facts(const LeftPayment& payment, SecondWay& way) {
    const Settlement& s = payment.settlement;
    const bool waits = report_has_time(payment) || copy_is_advised(payment);
    const Reliance reliance = waits ? Reliance::with_lines : Reliance::lines_alone;
    const Position now = position_of(s, payment.facts, reliance);
    if (now.is_exact) way.debits.insert(way.debits.end(), way.odd_debits.begin(), way.odd_debits.end());

    // What one client has sent does not make the bank's word vanish. So that is explained line by line.
    const auto is_evidence = [](const LeftItem* line) { return line->evidence; };
    const bool silent = now.open() != 0 || waits || way.shares_a_line ||
                        (!way.credits.empty() && std::ranges::all_of(way.credits, is_evidence));
    if (silent) explained_.insert(way.credits.begin(), way.credits.end());
    for (const LeftItem* debit : way.debits)
      if ((now.surplus > 0 && silent) || now.open() < 0 || debit->standing == ItemStanding::differs ||
          (s.status == Status::COMPLETED && is_advised(payment, *debit)))
        explained_.insert(debit);
    for (const LeftItem* entry : way.entries)
      if (now.open() != 0 || (waits && entry->amount < 0)) explained_.insert(entry);

    if (now.open() == 0) {
      if (!waits) explain_rest(payment, way);
      return;
    }

    // Its debit finds no entry if people have compensated it as never paid. Then no return will come.
    const bool is_belied = now.came_back == 0 && std::ranges::any_of(way.debits, [](const LeftItem* debit) {
                             return debit->evidence && debit->standing == ItemStanding::alone;
                           });
    if (now.open() < 0 && now.surplus == 0 && !is_belied && compensation_has_time(s)) return;

    const auto first_of =
        [](std::initializer_list<const std::vector<const LeftItem*>*> lists) -> const LeftItem* {
      for (const auto* list : lists)
        if (!list->empty()) return list->back();
      return nullptr;
    };
    const LeftItem* item = now.open() > 0    ? first_of({&way.credits, &way.entries, &way.debits})
                           : now.surplus > 0 ? first_of({&way.debits, &way.credits, &way.entries})
                                             : first_of({&way.credits, &way.entries, &way.debits});
    // The break late_success has the difference of a payment that has ended unpaid.
    if (!item || (now.open() < 0 && payment.has_late_break)) return;
    if (now.open() < 0 && is_paid_late_again(payment, *item))
      out_.paid.push_back({s.id, item->payment.posting, item->name.id, item->file});
    StatementBreak& found =
        now.open() > 0 ? explain_return(payment, now, *item) : explain_loss(payment, reliance, *item);
    found.compensates = ends_by_compensation(found.kind, found.posting, found.book_to, s);
  }

  /// Facts leave charges out, so they can agree with the books while the account does not. When all entries
  /// of the payment are due, what its items add up to is a difference.
  void explain_rest(const LeftPayment& payment, const SecondWay& way) {
    const Settlement& s = payment.settlement;
    Micros booked = s.finalized_at;
    for (const PaymentFact& fact : payment.facts)
      if (fact.journal) booked = std::max(booked, fact.at);
    const auto differs = std::ranges::find(way.debits, ItemStanding::differs, &LeftItem::standing);
    const LeftItem* line = !way.credits.empty()          ? way.credits.back()
                           : differs != way.debits.end() ? *differs
                                                         : nullptr;
    if (!line || way.shares_a_line || !is_due(booked)) return;
    std::int64_t rest = 0;
    for (const LeftItem* item : way.all) {
      if (!explained_.contains(item)) return;
      rest += item->amount;
    }
    if (rest != 0)
      explain_amount(*line, rest).detail += " That is what is left of all lines of " + s.id.text() + '.';
  }

  StatementBreak& explain_return(const LeftPayment& payment, const Position& now, const LeftItem& item) {
    const Settlement& s = payment.settlement;
    const auto name = s.id.text();
    const auto with = [&](std::int64_t posting, AccountId book_to,
                          const std::string& words) -> StatementBreak& {
      const auto seen = item.name.of == ItemName::Of::line ? booking(item) : "";
      StatementBreak& found = add(difference::returned, item, seen + words);
      found.posting = posting;
      found.book_to = book_to;
      return found;
    };
    if (now.recovered > 0) {
      const auto [bearer, part] = recoveries_of(now.recovered, s, payment.facts).front();
      return with(part, bearer,
                  bearer == s.debit_account ? "The payer of " + name + " was charged again for this."
                                            : "It recovers what was written off for " + name + '.');
    }
    if (now.to_payer == 0)
      return with(now.excess, {},
                  money(now.excess) + " more of " + name + " has come back than its payer is owed.");
    return with(now.to_payer, s.debit_account,
                now.to_payer == s.order.amount.minor
                    ? "It takes " + name + " back."
                    : "The payer of " + name + " is owed " + money(now.to_payer) + " of what has come back.");
  }

  StatementBreak& explain_loss(const LeftPayment& payment, Reliance reliance, const LeftItem& item) {
    const Settlement& s = payment.settlement;
    const Position now = position_of(s, payment.facts, reliance);
    const auto in_vain = std::min(-now.open(), given_in_vain(s, payment.facts, reliance));
    const bool payer_owes = in_vain > 0 && (!s.compensated_by || is_debited(payment.facts));
    const auto name = s.id.text();
    const auto amount = payer_owes ? -in_vain : now.open();
    auto words =
        s.status != Status::COMPLETED ? name + " has this reference, and ended here unpaid."
        : now.surplus > 0
            ? "The debits of " + name + " are " + money(now.surplus) + " more than its amount."
            : money(amount) + " of the return of " + name + " is in our books, and no statement has it.";
    if (now.surplus > 0 && now.came_back > 0) words += ' ' + money(now.came_back) + " has come back.";
    if (payer_owes && !payment.charged_for.empty())
      words += " Its payer is charged for " + payment.charged_for +
               ", another try. Recall that one before you write this off. If some of it comes back, a break "
               "asks you to give this item to the payer.";
    else if (payer_owes)
      words += " Its payer has got " + money(amount) + " that it is not owed.";
    if (const auto fee = fee_given_back(s, payment.facts); payer_owes && fee > 0)
      words += " If it is charged again, it also pays the fee of " + money(fee) + '.';
    if (now.surplus > 0 && !payer_owes) words += " Recall it before you write it off.";
    StatementBreak& found = add(now.surplus > 0 ? difference::paid_twice : difference::not_at_bank, item,
                                (item.name.of == ItemName::Of::line ? booking(item) : "") + words);
    found.posting = amount;
    if (payer_owes && payment.charged_for.empty()) found.book_to = s.debit_account;
    return found;
  }

  void explain_entry(const LeftItem& entry) {
    StatementBreak& found =
        add(difference::not_at_bank, entry,
            money(entry.amount) + (entry.amount > 0 ? " left" : " reached") +
                " this account in our books on " + day_text(entry.day) +
                (entry.taken_back ? ". It followed from a file that was taken back. Import and accept the "
                                    "right one before you book this."
                 : entry.lacks_line
                     ? ". The bank has advised it, and a later statement lacks it or says that it has failed."
                     : ", and no statement has it."));
    if (entry.was_opening) found.detail += " It has booked an opening difference, which has changed since.";
    if (entry.by_hand) found.detail += " It is a journal entry: match it by hand, or undo it.";
    if (entry.lacks_line || entry.was_opening || entry.by_hand) found.book_to = entry.beneficiary.account;
    if (!entry.lacks_line) return;
    // That line was the only word that it is paid.
    if (const auto at = left_.payments.find(entry.payment.id); at != left_.payments.end())
      if (const Settlement& s = at->second.settlement;
          s.last_outcome != to_string(Outcome::completed) &&
          ends_by_compensation(found.kind, found.posting, s.debit_account, s)) {
        found.book_to = s.debit_account;
        found.compensates = true;
      }
  }

  StatementBreak& explain_amount(const LeftItem& line, std::int64_t more) {
    const bool charged = line.charges != 0 && more == -line.charges;
    StatementBreak& found =
        add(charged ? difference::bank_charge : difference::amount_differs, line,
            "with the booking of " + day_text(line.day) + ", the account has " + money(more) +
                (more < 0 ? " less" : " more") + " at the bank than in our books." +
                (charged ? " The bank states this as its charges." : ""));
    found.posting = more;
    if (line.payment.seller && line.line_amount < 0 && more < 0)
      found.detail += " The operator has taken back more than was left of the sale " +
                      line.payment.id.text() + ", so the customer may have this sum twice.";
    const bool kept_on_the_way =
        line.own_transfer && more < 0 && is_all_but_charges(line.line_amount, line.line_amount - more);
    if (kept_on_the_way) {
      found.kind = difference::bank_charge;
      found.detail +=
          " The treasury transfer " + line.own_transfer.text() + " has arrived with so much less.";
    }
    if (charged || kept_on_the_way) propose_as_cost(found);
    return found;
  }

  void explain_payment(const LeftItem& line) {
    const PaymentOfLine& payment = line.payment;
    const auto name = payment.id.text();
    if (payment.posting == 0) {
      StatementBreak& found = add(difference::unknown_to_us, line,
                                  booking(line) + name + " has this reference, on another account.");
      // The parts of a return share the payment's reference, and each may fund the payer.
      if (line.amount > 0) found.reference = line.name.text();
      return;
    }
    const bool same_way = goes_with_payment(line);
    // Its share is left over only because that of another payment is.
    if (payment.status == Status::COMPLETED && line.is_part && same_way) {
      if (line.amount != payment.posting) explain_amount(line, line.amount - payment.posting);
      return;
    }
    if (payment.status == Status::COMPLETED) return explain_completed(line, same_way);
    // The bank may have put its charges into the debit.
    const bool is_whole = line.amount == payment.posting ||
                          (line.charges != 0 && line.amount + line.charges == payment.posting);
    if (same_way && !is_whole && !final_status(payment.status))
      explain_amount(line, line.amount - payment.posting).detail +=
          " This line does not end " + name + ": ask the bank whether it is paid.";
    const bool ended = final_status(payment.status);
    using enum PaymentOfLine::LateBreak;
    // A late payment only calls people and stops other tries. So it counts even if some of it has come back,
    // or if its debit has another amount.
    const bool proves =
        same_way && (is_whole || (ended && payment.payer && line.amount < 0)) && line.evidence &&
        (ended ? payment.late_break == never
               : payment.status == Status::CONFIRMING && !line.disputed && !taken_back_.contains(payment.id));
    if (proves && proved_.insert(payment.id).second)
      out_.paid.push_back({payment.id, payment.posting, line.name.id, line.file});
    if (ended && payment.late_break != open && !(proves && payment.status == Status::ROLLED_BACK))
      add(difference::unknown_to_us, line,
          booking(line) + name + " has this reference, and ended here unpaid.");
  }

  bool was_missed(SettlementId id) const {
    const auto at = left_.payments.find(id);
    return at != left_.payments.end() &&
           set_aside(at->second.facts) >= at->second.settlement->order.amount.minor;
  }

  void explain_completed(const LeftItem& line, bool same_way) {
    const PaymentOfLine& payment = line.payment;
    const auto name = payment.id.text();
    if (!same_way) {
      StatementBreak& back = add(difference::returned, line, booking(line) + "It takes " + name + " back.");
      back.compensates = line.amount > 0 && line.amount == -payment.posting && payment.payer &&
                         !left_.payments.contains(payment.id);
      if (back.compensates) back.book_to = payment.payer;
      if (payment.seller && line.amount < 0) propose_as_reversal(back, line);
    } else if (payment.ended < left_.first_day)
      add(difference::unknown_to_us, line,
          booking(line) + name + " has this reference, and was paid before the first statement.");
    else if (line.amount == payment.posting)
      add(difference::paid_twice, line,
          booking(line) + (was_missed(payment.id)
                               ? "People have booked this debit of " + name + " as missing. Do not recall it."
                               : "An earlier line has " + name + " already."));
    else
      explain_amount(line, line.amount);
  }

  void explain_stranger(const LeftItem& line) {
    // It may as well undo a copy that has funded nobody, or be a payment of its own. So it proposes no
    // account.
    if (const AccountId funded = line.undoes_funding_of)
      add(line.reversal ? difference::returned : difference::unknown_to_us, line,
          booking(line) + "It names " + funded.text() +
              ", which was funded with this amount. If the bank has taken that back, book it to that "
              "account.");
    else if (line.reversal)
      add(difference::returned, line, booking(line) + "It takes a payment back, and does not say which.");
    else if (line.ours)
      add(difference::unknown_to_us, line,
          booking(line) +
              "Its reference is one of ours, and the books have no such payment. A restored backup "
              "may have lost it, or it is archived.")
          .lost = true;
    else if (line.amount > 0 && line.beneficiary.account)
      explain_incoming(line);
    else
      add(difference::unknown_to_us, line, booking(line) + "Nothing in our books fits it.");
  }

  /// Two credits of one customer are surely two payments only if balances have both, the balances agree with
  /// the lines, and the bank has taken neither back. Their amounts and references prove nothing: a bank takes
  /// charges, corrects itself, and books in parts or in sums.
  bool may_have_it_already(const LeftItem& line) const {
    const Beneficiary& owner = line.beneficiary;
    if (owner.has_unproved_funding) return true;
    if (!owner.fundings.empty() && (!line.beside_balance || gap_ != 0 || left_.has_gap_in_suspense))
      return true;
    const auto& [credits, smallest] = credits_of_.at(owner.account);
    // The first credit of a customer can only replace one that has gone to another.
    if (owner.fundings.empty() && credits == 1) return reversed_ >= line.amount - line.amount / 10;
    const auto may_be_undone = [this](std::int64_t credit) { return lost_ >= credit - credit / 10; };
    return may_be_undone(smallest) || std::ranges::any_of(owner.fundings, may_be_undone);
  }

  void explain_incoming(const LeftItem& line) {
    using enum Beneficiary::Funded;
    const auto& [account, funded, rival, has_equal_credit, fundings, has_unproved_funding] = line.beneficiary;
    const bool is_unproved = left_.doubts_go_to_suspense && funded == no && may_have_it_already(line);
    StatementBreak& open =
        add(difference::unknown_to_us, line, booking(line) + "It names the account " + account.text() + '.');
    const bool may_count_twice = has_equal_credit && gap_ < 0;
    const bool may_be_no_money =
        may_count_twice || rival != 0 || line.may_repeat != 0 || line.has_failed_elsewhere;
    if (!may_be_no_money && funded != by_statement && !is_unproved &&
        !(funded == perhaps && left_.doubts_go_to_suspense))
      open.book_to = funded == by_hand ? left_.clearing : account;
    if (rival != 0)
      open.detail +=
          " Line " + std::to_string(rival) + " of another file names it too, and may be the same money.";
    if (may_count_twice) open.detail += " An equal credit has funded it, and the bank's balance lacks money.";
    if (may_be_no_money)
      open.detail +=
          " If the bank confirms it as a payment of its own, book it to that account. Otherwise book " +
          std::string(may_count_twice && rival == 0 ? "it and the gap to suspense." : "nothing.");
    if (funded == by_statement) open.detail += " Another line with this reference has funded it already.";
    if (funded == by_hand)
      open.detail += " A person has recorded this deposit, but not its arrival at the bank.";
    if (funded == perhaps) open.detail += " That has a deposit of the same amount: it may be this one.";
    if (is_unproved)
      open.detail +=
          " It may repeat an earlier deposit, or replace a credit that an unknown debit or a gap has taken "
          "back: ask the bank.";
    if (funded == by_statement || funded == taken_back || line.reference.empty())
      open.reference = line.name.text();
    const bool may_be_misread = funded == taken_back || funded_in_doubt_.contains(account);
    if (may_be_misread) open.detail += " A line that counts no more has funded that account.";
    const bool is_uncovered = left_.doubts_go_to_suspense &&
                              (!line.beside_balance || gap_ != 0 || -opening_ >= (line.amount + 1) / 2);
    if (line.evidence && !is_uncovered && !is_unproved && funded == no && !line.disputed &&
        !may_be_no_money && !may_be_misread)
      out_.incoming.push_back({line.name.id, line.amount, account, open.reference, line.payer, line.day});
  }

  const Leftovers& left_;
  const Currency currency_;
  struct Credits {
    int count;
    std::int64_t smallest;
  };
  std::map<AccountId, Credits> credits_of_;  // that are left over
  std::int64_t lost_ = 0, reversed_ = 0;     // by unknown debits, and by the reversals among them
  std::set<SettlementId> taken_back_, proved_, reversed_sales_;
  std::set<AccountId> funded_in_doubt_;
  std::int64_t opening_ = 0;             // what its first statement opens with less than our books
  std::int64_t gap_ = 0;                 // what the bank has more than its lines explain
  std::set<const LeftItem*> explained_;  // by the facts of their payments
  Consequences out_;
};
}  // namespace

bool is_only_a_fee(const LeftItem& line) {
  if (line.name.of != ItemName::Of::line || line.standing != ItemStanding::alone || !is_charge(line) ||
      line.reversal || line.disputed || line.may_repeat != 0 || line.is_part || line.of_hub_notice)
    return false;
  // A debit as large as its payment may be a second one, or a reversal.
  return line.payment.posting == 0 ? !line.is_like_a_credit : -line.amount < std::abs(line.payment.posting);
}

bool ends_by_compensation(std::string_view kind, std::int64_t posting, AccountId book_to,
                          const Settlement& s) {
  if (!book_to || book_to != s.debit_account || s.status != Status::COMPLETED || s.compensated_by)
    return false;
  if (!can_come_back(s)) return kind == difference::returned;
  if (posting != s.order.amount.minor || s.returned != 0) return false;
  return kind == difference::not_at_bank ||
         (kind == difference::returned && s.fee == 0 && !is_slice(s.order));
}

Consequences consequences_of(const Leftovers& left, Currency currency) {
  return Explainer(left, currency).run();
}
}  // namespace settled
