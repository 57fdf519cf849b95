#include "domain/reconciliation/differences.hpp"

#include <algorithm>
#include <cstdlib>

namespace settled {
namespace {
/// The details of breaks go into the event log, so they have no names and no texts of the statement.
class Explainer {
 public:
  Explainer(const Leftovers& left, Currency currency) : left_(left), currency_(currency) {
    for (const LeftItem& item : left.items)
      if (item.name.of == ItemName::Of::line && item.payment.id && !goes_with_payment(item))
        taken_back_.insert(item.payment.id);
  }

  Consequences run() {
    for (const LeftItem& item : left_.items) {
      if (item.name.of == ItemName::Of::opening)
        add(difference::opening_differs, item,
            "the first statement opens with " + money(item.amount) + (item.amount > 0 ? " more" : " less") +
                " than the books had.");
      else if (item.name.of == ItemName::Of::entry)
        add(difference::not_at_bank, item,
            money(item.amount) + (item.amount > 0 ? " left" : " reached") + " this account in our books on " +
                day_text(item.day) + ", and no statement has it.");
      else if (item.standing == ItemStanding::differs)
        explain_amount(item, item.amount);
      else if (item.standing == ItemStanding::parted)
        add(difference::unknown_to_us, item, booking(item) + "A person has undone its match.");
      else if (item.charge && item.amount != item.payment.posting)
        add(difference::bank_charge, item, booking(item) + "It is a charge.");
      else if (item.payment.id)
        explain_payment(item);
      else if (!item.of_hub_notice)
        explain_stranger(item);
    }
    return std::move(out_);
  }

 private:
  static bool goes_with_payment(const LeftItem& line) {
    return (line.amount < 0) == (line.payment.posting < 0) && !line.reversal;
  }

  std::string money(std::int64_t minor) const { return format_for_people(std::abs(minor), currency_); }

  std::string booking(const LeftItem& line) const {
    return std::string(line.amount < 0 ? "the bank debited " : "the bank credited ") + money(line.amount) +
           " on " + day_text(line.day) +
           (line.evidence ? ". " : ", by a file that was not accepted when this was found. ");
  }

  StatementBreak& add(const char* kind, const LeftItem& item, std::string detail) {
    return out_.breaks.emplace_back(StatementBreak{.kind = kind,
                                                   .item = item.name,
                                                   .posting = item.amount,
                                                   .payment = item.payment.id,
                                                   .reference = item.reference,
                                                   .detail = std::move(detail)});
  }

  void explain_amount(const LeftItem& line, std::int64_t more) {
    const bool charged = line.charges != 0 && more == -line.charges;
    add(charged ? difference::bank_charge : difference::amount_differs, line,
        "with the booking of " + day_text(line.day) + ", the account has " + money(more) +
            (more < 0 ? " less" : " more") + " at the bank than in our books." +
            (charged ? " The bank states this as its charges." : ""))
        .posting = more;
  }

  void explain_payment(const LeftItem& line) {
    const PaymentOfLine& payment = line.payment;
    const auto name = payment.id.text();
    if (payment.posting == 0) {
      add(difference::unknown_to_us, line, booking(line) + name + " has this reference, on another account.");
      return;
    }
    const bool same_way = goes_with_payment(line);
    if (payment.status == Status::COMPLETED) return explain_completed(line, same_way);
    if (same_way && line.amount != payment.posting && !final_status(payment.status))
      return explain_amount(line, line.amount - payment.posting);

    const bool proves = same_way && line.amount == payment.posting && line.evidence && !line.disputed &&
                        !taken_back_.contains(payment.id);
    const bool ended = final_status(payment.status);
    using enum PaymentOfLine::LateBreak;
    if (proves && (payment.status == Status::CONFIRMING || (ended && payment.late_break == never)) &&
        proved_.insert(payment.id).second)
      out_.paid.push_back({payment.id, payment.posting, line.name.id, line.file});
    if (ended && payment.late_break != open)
      add(difference::unknown_to_us, line,
          booking(line) + name + " has this reference, and ended here unpaid.");
  }

  void explain_completed(const LeftItem& line, bool same_way) {
    const PaymentOfLine& payment = line.payment;
    const auto name = payment.id.text();
    if (!same_way)
      add(difference::returned, line, booking(line) + "It takes " + name + " back.").book_to =
          line.amount > 0 && line.amount == -payment.posting ? payment.payer : AccountId{};
    else if (payment.ended < left_.first_day)
      add(difference::unknown_to_us, line,
          booking(line) + name + " has this reference, and was paid before the first statement.");
    else if (line.amount == payment.posting)
      add(difference::paid_twice, line, booking(line) + "An earlier line has " + name + " already.");
    else
      explain_amount(line, line.amount);
  }

  void explain_stranger(const LeftItem& line) {
    if (line.reversal)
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

  void explain_incoming(const LeftItem& line) {
    using enum Beneficiary::Funded;
    const auto& [account, funded] = line.beneficiary;
    StatementBreak& open =
        add(difference::unknown_to_us, line, booking(line) + "It names the account " + account.text() + '.');
    open.book_to = funded == by_hand ? left_.clearing : funded == by_statement ? AccountId{} : account;
    if (funded == by_statement) open.detail += " Another line with this reference has funded it already.";
    if (funded == by_hand)
      open.detail += " A person has recorded this funding, but not its arrival at the bank.";
    if (funded == perhaps) open.detail += " That has a funding of the same amount: it may be this one.";
    if (funded == by_statement || line.reference.empty()) open.reference = line.name.text();
    if (line.evidence && funded == no && !line.disputed)
      out_.incoming.push_back({line.name.id, line.amount, account, open.reference, line.payer, line.day});
  }

  const Leftovers& left_;
  const Currency currency_;
  std::set<SettlementId> taken_back_, proved_;
  Consequences out_;
};
}  // namespace

Consequences consequences_of(const Leftovers& left, Currency currency) {
  return Explainer(left, currency).run();
}
}  // namespace settled
