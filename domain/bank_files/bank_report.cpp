#include "domain/bank_files/bank_report.hpp"

#include "domain/bank_files/bank_file_store.hpp"
#include "domain/payouts/bank_reasons.hpp"
#include "domain/reconciliation/open_items.hpp"
#include "domain/statements/bank_amount.hpp"
#include "text/catalogue/banks/bank_files.hpp"
#include "text/encoding/utf8.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace settled {
namespace {
const std::string* reason_of_class(const ReportedStatus& said, ReasonClass wanted) {
  const auto at = std::ranges::find(said.reasons, wanted, class_of_reason);
  return at == said.reasons.end() ? nullptr : &*at;
}

/// Of several reasons, the one that allows least.
std::string main_reason(const ReportedStatus& said) {
  using enum ReasonClass;
  for (const ReasonClass one : {duplicate, not_received, compliance, for_people, this_bank})
    if (const auto* code = reason_of_class(said, one)) return excerpt(*code);
  return said.status == "CANC" ? said.status : "";
}

bool is_refusal(const ReportedStatus& said) { return said.status == "RJCT" || said.status == "CANC"; }

/// It names no cause.
bool is_vague(std::string_view code) { return code == "NARR" || code == "MS02" || code == "MS03"; }
bool is_vague(const ReportedStatus& said) {
  return std::ranges::all_of(said.reasons, [](std::string_view code) { return is_vague(code); });
}

/// Some banks have no code for it, and say it in words.
bool says_duplicate(const ReportedStatus& said) {
  if (reason_of_class(said, ReasonClass::duplicate)) return true;
  if (!is_vague(said)) return false;
  std::string words = said.words;
  for (char& c : words) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  constexpr auto signs = std::to_array<std::string_view>({"dupli", "already", "doublon", "déjà", "deja "});
  return std::ranges::any_of(signs, [&](auto sign) { return words.find(sign) != words.npos; });
}

}  // namespace

FiledStatus meaning_of(const ReportedStatus& said) {
  if (said.status == "ACSC" || said.status == "ACCC") return FiledStatus::paid;
  if (said.status.empty() || reason_of_class(said, ReasonClass::not_received)) return FiledStatus::filed;
  if (is_refusal(said)) return says_duplicate(said) ? FiledStatus::doubted : FiledStatus::rejected;
  return waits_for_people(said.status) ? FiledStatus::doubted : FiledStatus::accepted;
}

ReportedStatus within(ReportedStatus part, const ReportedStatus& whole) {
  if (part.status.empty()) part.status = whole.status;
  const bool shares_the_cause = is_refusal(part) && is_vague(part) && says_duplicate(whole);
  if (part.status != whole.status && !part.reasons.empty() && !shares_the_cause) return part;
  part.reasons.insert(part.reasons.end(), whole.reasons.begin(), whole.reasons.end());
  if (part.words.empty()) part.words = whole.words;
  return part;
}

namespace {
/// A wrong or closed account stops the first copy of a payment, too. But only the second one may be too late,
/// look suspicious, or lack the funds that the first one has taken.
bool holds_for_each_copy(std::string_view reason) {
  constexpr auto of_beneficiary = std::to_array<std::string_view>({"AC01", "AC03", "AC04", "BE01", "RC01"});
  return std::ranges::count(of_beneficiary, reason) > 0;
}

std::vector<std::string> names_in(const ReportedPayment& line) {
  std::vector<std::string> names{line.end_to_end, line.transaction, line.instruction};
  std::erase_if(names, [](const std::string& name) { return name.empty() || name == "NOTPROVIDED"; });
  return names;
}

/// How many payments, and their sum.
struct StatedTotal {
  std::int64_t count = 0;
  BankAmount sum = {};

  void add(const Money& amount) {
    ++count;
    sum += BankAmount::from(format_amount(amount.minor, amount.currency)).value_or(BankAmount());
  }
  bool fits(const ReportedGroup& group) const {
    return (group.control_sum.empty() || BankAmount::from(group.control_sum) == sum) &&
           (group.count.empty() || BankAmount::from(group.count) == BankAmount::from(std::to_string(count)));
  }
};

class ReportReading {
 public:
  ReportReading(const BankReport& report, BankFileStore& store) : report_(report), store_(store) {}

  ReportFindings run() {
    if (report_.payments.empty() && (report_.groups.empty() || report_.kind == BankReport::Kind::returns))
      fault(say_bank_file("names_no_payment"));
    for (const ReportedGroup& group : report_.groups) take_group(group);
    load_named_payments();
    for (const ReportedPayment& line : report_.payments)
      if (is_of_no_payment(line)) take_nameless(line);
    for (const ReportedPayment& line : report_.payments)
      if (!is_of_no_payment(line)) take_line(line);
    for (auto& [id, ours] : files_) take_whole(ours);

    for (const std::string& reference : changed_) {
      const FiledPayment& one = found_.changed.emplace_back(payments_.at(reference));
      // A refusal changes the sum that a statement must show for its file.
      if (one.status == FiledStatus::rejected) found_.to_compare.insert(one.settlement->credit_account);
    }
    for (auto& [reference, told] : told_) found_.told.push_back(std::move(told));
    found_.about.assign(arrived_.begin(), arrived_.end());
    return std::move(found_);
  }

 private:
  struct OurFile {
    BankFile file;
    ReportedStatus said = {};
    std::vector<const ReportedGroup*> groups = {};
    StatedTotal listed = {};
    bool loaded = false, has_batch = false;
    bool counts_others = false;   // as in ReportedGroup
    bool has_wrong_line = false;  // it may be the refusal of any payment
  };

  void fault(Text why) { found_.faults.push_back(std::move(why)); }

  ToldFacts& told_of(const Settlement& s) {
    found_.to_compare.insert(s.credit_account);
    return told_.try_emplace(s.reference, ToldFacts{s.id}).first->second;
  }

  /// Null: we have sent no such message.
  OurFile* file_named(const std::string& message_id) {
    if (message_id.empty()) return nullptr;
    for (auto& [id, one] : files_)
      if (one.file.message_id == message_id) return &one;
    auto file = store_.file_with_message(message_id);
    return file ? &files_.try_emplace(file->id, OurFile{*file}).first->second : nullptr;
  }

  OurFile& file_of(const FiledPayment& payment) {
    const auto at = files_.find(payment.file);
    return at != files_.end()
               ? at->second
               : files_.try_emplace(payment.file, OurFile{store_.file(payment.file)}).first->second;
  }

  void remember(std::vector<FiledPayment>&& payments) {
    for (FiledPayment& one : payments) {
      const auto reference = one.settlement->reference;
      if (payments_.try_emplace(reference, std::move(one)).second && has_uetrs_)
        by_uetr_.emplace(uetr_of(reference), reference);
    }
  }

  void load(OurFile& ours) {
    if (!std::exchange(ours.loaded, true)) remember(store_.payments_of(ours.file.id));
  }

  FiledPayment* payment_of(const ReportedPayment& line) {
    FiledPayment* named = nullptr;
    for (const std::string& name : names_in(line))
      if (const auto at = payments_.lower_bound(name);
          at != payments_.end() &&
          (at->first == name || (name.size() >= short_reference_size && at->first.starts_with(name)))) {
        if (named && named != &at->second) return nullptr;  // its ids contradict one another
        named = &at->second;
      }
    if (named) return named;
    const auto at = by_uetr_.find(line.uetr);
    return at == by_uetr_.end() ? nullptr : &payments_.at(at->second);
  }

  /// By our reference or its beginning, and what is still unknown then by its UETR.
  void load_named_payments() {
    std::vector<std::string> names;
    for (const ReportedPayment& line : report_.payments)
      if (!payment_of(line)) std::ranges::move(names_in(line), std::back_inserter(names));
    if (!names.empty()) remember(store_.payments(names));

    std::set<std::string> uetrs;
    for (const ReportedPayment& line : report_.payments) {
      if (line.uetr.empty() || payment_of(line)) continue;
      if (OurFile* ours = file_named(line.message_id)) load(*ours);
      if (!payment_of(line)) uetrs.insert(line.uetr);
    }
    if (!uetrs.empty()) remember(store_.payments_with_uetr(uetrs));
  }

  void take_group(const ReportedGroup& group) {
    OurFile* ours = file_named(group.message_id);
    if (!ours) {
      if (unknown_messages_.insert(group.message_id).second)
        fault(say_bank_file("unknown_message", excerpt(group.message_id)));
      return;
    }
    // The one batch of our file has the id of the file.
    if (!group.batch_id.empty() && group.batch_id != group.message_id && ours->file.payments > 0) {
      ours->has_wrong_line = true;
      return fault(say_bank_file("unknown_message", excerpt(group.batch_id)));
    }
    // If the batch stands there twice, each status is about its own lines.
    ours->said =
        !group.batch_id.empty() && std::exchange(ours->has_batch, true)
            ? ReportedStatus{"PART", within(group.said, {group.said.status, ours->said.reasons}).reasons}
            : within(group.said, ours->said);
    ours->groups.push_back(&group);
    ours->counts_others = ours->counts_others || group.counts_others;
    if (ours->file.payments > 0 && (!ours->said.status.empty() || !group.control_sum.empty())) load(*ours);
  }

  bool is_of_no_payment(const ReportedPayment& line) const {
    return report_.kind == BankReport::Kind::status && line.uetr.empty() && names_in(line).empty();
  }

  StatedTotal total_of(OurFile& ours) {
    load(ours);
    StatedTotal all;
    for (const auto& [reference, one] : payments_)
      if (one.file == ours.file.id) all.add(one.settlement->order.amount);
    return all;
  }

  /// Some banks repeat the status and the sum of a batch in such a line.
  void take_nameless(const ReportedPayment& line) {
    OurFile* ours = file_named(line.message_id);
    if (!ours) return unknown_payment(line);
    const auto said = within(line.said, ours->said);
    const bool of_all =
        line.amount.value.empty() || BankAmount::from(line.amount.value) == total_of(*ours).sum;
    if (ours->file.payments == 0 || (of_all && said.status == ours->said.status)) {
      ours->said = said;
    } else if (meaning_of(said) != FiledStatus::accepted) {
      ours->has_wrong_line = true;
      unknown_payment(line);
    }
  }

  void unknown_payment(const ReportedPayment& line) {
    const auto names = names_in(line);
    const auto name = excerpt(names.empty() ? line.uetr : names.front());
    if (meaning_of(line.said) != FiledStatus::rejected || report_.kind != BankReport::Kind::status)
      found_.unknown_references.insert(found_.unknown_references.end(), names.begin(), names.end());
    if (unknown_messages_.contains(line.message_id)) return;
    const auto& amount = line.returned.value.empty() ? line.amount : line.returned;
    const auto what =
        amount.value.empty() ? name : name + " (" + excerpt(amount.value + ' ' + amount.currency) + ')';
    fault(store_.is_archived(name) ? say_bank_file("archived_payment", what)
                                   : say_bank_file("unknown_payment", what));
  }

  void take_line(const ReportedPayment& line) {
    const bool is_status = report_.kind == BankReport::Kind::status;
    // A return may name the message of a bank on the way.
    OurFile* ours = file_named(line.message_id);
    if (is_status && ours && ours->file.payments == 0) {
      if (is_refusal(line.said)) ours->said = within(line.said, ours->said);
      return;
    }
    FiledPayment* payment = payment_of(line);
    const bool in_other_file =
        payment &&
        (!payment->file || (!line.message_id.empty() && (!ours || payment->file != ours->file.id)));
    if (!payment || (is_status && in_other_file)) {
      if (ours) ours->has_wrong_line = true;
      return unknown_payment(line);
    }

    const Money& paid = payment->settlement->order.amount;
    const auto named = line.amount.value.empty() ? paid : money_of(line.amount);
    const auto fits = [&](const std::optional<Money>& part) {
      return part && part->currency == paid.currency && part->minor > 0 && part->minor <= paid.minor;
    };
    const auto back = money_of(line.returned);
    // A bank on the way may have kept its charges.
    const bool wrong_original = is_status ? named != paid : !fits(named);
    if (wrong_original || (report_.kind == BankReport::Kind::returns && !fits(back))) {
      const ReportedAmount& wrong = wrong_original ? line.amount : line.returned;
      if (is_status) file_of(*payment).has_wrong_line = true;
      listed_.insert(payment->settlement->reference);
      return fault(say_bank_file("other_amount", excerpt(wrong.value + ' ' + wrong.currency),
                                 payment->settlement->reference,
                                 format_for_people(paid.minor, paid.currency)));
    }

    found_.has_placed = true;
    if (is_status) return take_status(*payment, line, file_of(*payment));
    if (report_.kind == BankReport::Kind::returns)
      take_return(payment->settlement, line, back->minor);
    else
      take_recall_answer(*payment, excerpt(line.said.status), main_reason(line.said));
    if (payment->file && !reason_of_class(line.said, ReasonClass::not_received))
      arrived_.insert(payment->file);
  }

  void take_return(const Settlement& s, const ReportedPayment& line, std::int64_t amount) {
    auto& facts = told_of(s).facts;
    // Two lines of one report are two returns, also without ids.
    const auto message =
        excerpt(report_.message_id) + (facts.empty() ? "" : " #" + std::to_string(facts.size() + 1));
    facts.push_back({.amount = amount,
                     .bank_id = excerpt(line.return_id),
                     .message = message,
                     .code = main_reason(line.said)});
  }

  void take_recall_answer(FiledPayment& payment, std::string answer, std::string code) {
    if (answer == "CNCL" || answer == "ACCR")
      told_of(payment.settlement)
          .facts.push_back({.kind = FactKind::cancelled,
                            .amount = payment.settlement->order.amount.minor,
                            .message = excerpt(report_.message_id)});
    if (!payment.recall_answer.empty() && payment.recall_answer != "PDCR") return;
    payment.recall_answer = std::move(answer);
    payment.recall_code = std::move(code);
    changed_.insert(payment.settlement->reference);
  }

  void take_status(FiledPayment& payment, const ReportedPayment& line, OurFile& ours) {
    const auto said = within(line.said, ours.said);
    if (listed_.insert(payment.settlement->reference).second)
      ours.listed.add(payment.settlement->order.amount);
    if (meaning_of(said) != FiledStatus::filed) arrived_.insert(payment.file);
    const bool of_the_copy = ours.file.uploads > 1 && meaning_of(said) == FiledStatus::rejected &&
                             !holds_for_each_copy(main_reason(said));
    if (!refuses_a_copy(ours) && !of_the_copy) move_on(payment, said, ours, line.bank_reference);
  }

  /// The bank may refuse the second copy of a file, as too late, and have paid the first.
  static bool refuses_a_copy(const OurFile& ours) {
    return ours.file.uploads > 1 && meaning_of(ours.said) == FiledStatus::rejected;
  }

  /// A question is asked again by itself. For a recall, people must call the bank.
  void take_follow_up(const OurFile& ours) {
    if (!is_refusal(ours.said) || !is_recall(ours.file)) return;
    auto recalled = store_.payments_recalled_by(ours.file.id);
    const auto why =
        say_bank_file("recall_not_taken", ours.file.id.text(), reason_in_words(main_reason(ours.said)));
    if (recalled.empty()) return fault(why);
    const auto reference = recalled.front().settlement->reference;
    remember(std::move(recalled));
    take_recall_answer(payments_.at(reference), "RJCR", main_reason(ours.said));
    told_of(payments_.at(reference).settlement).notice = why;
  }

  /// Its count and its sum are those of the file, or of the payments that it lists.
  bool totals_fit(OurFile& ours) {
    for (const ReportedGroup* group : ours.groups) {
      if (group->control_sum.empty() && (group->count.empty() || ours.said.status.empty())) continue;
      const StatedTotal all = total_of(ours);
      if (all.fits(*group)) continue;
      if (ours.listed.count > 0 && ours.listed.fits(*group)) {
        if (!is_refusal(ours.said)) return false;
        continue;
      }
      const bool in_sum = !group->control_sum.empty() && BankAmount::from(group->control_sum) != all.sum;
      fault(say_bank_file("other_amount",
                          in_sum ? excerpt(group->control_sum) : "NbOfTxs " + excerpt(group->count),
                          group->message_id, in_sum ? all.sum.text() : std::to_string(all.count)));
      return false;
    }
    return true;
  }

  /// The status of the file, for the payments that no line names.
  void take_whole(OurFile& ours) {
    if (report_.kind != BankReport::Kind::status || (ours.file.payments > 0 && !totals_fit(ours))) return;
    const FiledStatus news = meaning_of(ours.said);
    found_.has_placed = found_.has_placed || (!ours.groups.empty() && !ours.said.status.empty());
    if (news == FiledStatus::filed) return;
    arrived_.insert(ours.file.id);
    if (ours.file.payments == 0) return take_follow_up(ours);
    if (refuses_a_copy(ours)) return;

    // The code of a refusal may mean one payment of the file. So may its reason.
    ReportedStatus said = ours.said;
    if (is_refusal(said) && (ours.listed.count > 0 || ours.counts_others || ours.has_wrong_line))
      said = {ours.file.uploads > 1 && news == FiledStatus::doubted ? "ACTC" : refused_above};
    else if (news == FiledStatus::paid &&
             (ours.has_wrong_line || (ours.counts_others && ours.listed.count == 0)))
      said = {"ACTC"};
    else if (news == FiledStatus::accepted || news == FiledStatus::paid)
      said = {said.status};
    load(ours);
    for (auto& [reference, payment] : payments_) {
      // What the bank says of the file later is about the payments that it has not refused before.
      const bool refused_before =
          payment.status == FiledStatus::rejected ||
          (ours.file.uploads == 1 && (class_of_reason(payment.code) == ReasonClass::duplicate ||
                                      (payment.status == FiledStatus::doubted && is_vague(payment.code))));
      if (payment.file == ours.file.id && !listed_.contains(reference) && !refused_before)
        move_on(payment, said, ours, "");
    }
  }

  void move_on(FiledPayment& payment, const ReportedStatus& said, const OurFile& ours,
               const std::string& bank_reference) {
    using enum FiledStatus;
    const Settlement& s = payment.settlement;
    FiledStatus news = meaning_of(said);
    // The refusal of a second copy shows that the first one has arrived. Our recall may have the same code.
    if (news == doubted && is_refusal(said) && ours.file.uploads > 1 && !payment.recalled) news = accepted;
    // A refusal without a cause may only repeat the one as a duplicate.
    if (news == rejected && is_vague(said) && !said.reasons.empty() && payment.status == doubted &&
        !payment.recalled && says_duplicate({"RJCT", {payment.code}, payment.words}))
      return;
    tell_ledger(payment, news, said, bank_reference);

    if (has_verdict(payment.status)) {
      if (!has_verdict(news) || (payment.status != disputed && (news == paid) == (payment.status == paid)))
        return;
      found_.contradiction = say_bank_file("paid_and_refused", s.reference);
      news = disputed;
    }
    const bool says_no_more = payment.status == doubted && (news == accepted || said.status == refused_above);
    if (news == filed || says_no_more ||
        (news == accepted && payment.status == accepted && said.reasons.empty()))
      return;
    if (!has_verdict(news) && payment.status == filed && s.status == Status::ROLLED_BACK && !is_refusal(said))
      found_.contradiction = say_bank_file("accepted_after_the_end", s.reference);
    payment.status = news;
    payment.code = news == doubted && !is_refusal(said) ? excerpt(said.status) : main_reason(said);
    payment.words = said.words;
    if (!bank_reference.empty()) payment.bank_reference = excerpt(bank_reference);
    changed_.insert(s.reference);
  }

  /// A payment in flight asks for its status by itself.
  void tell_ledger(const FiledPayment& payment, FiledStatus news, const ReportedStatus& said,
                   const std::string& bank_reference) {
    const Settlement& s = payment.settlement;
    const auto tell = [&](FactKind kind) {
      told_of(s).facts.push_back(
          {.kind = kind,
           .amount = s.order.amount.minor,
           .bank_id = bank_reference.empty() ? payment.bank_reference : excerpt(bank_reference),
           .message = excerpt(report_.message_id)});
    };
    if (said.status == frozen_status) tell(FactKind::frozen);
    if (said.status == frozen_status && (has_verdict(payment.status) || final_status(s.status)))
      told_of(s).notice = say_bank_file("frozen_after_the_end", s.reference);
    if (s.status != Status::ROLLED_BACK || news == FiledStatus::filed) return;
    if (news == FiledStatus::paid)
      tell(FactKind::debited);
    else if (payment.status == FiledStatus::filed && news != FiledStatus::rejected)
      tell(FactKind::accepted);
    else if (news == FiledStatus::rejected && s.decline != Decline::compliance &&
             class_of_reason(main_reason(said)) == ReasonClass::compliance)
      tell(FactKind::barred);
  }

  const BankReport& report_;
  BankFileStore& store_;
  const bool has_uetrs_ =
      std::ranges::any_of(report_.payments, [](const ReportedPayment& line) { return !line.uetr.empty(); });
  std::map<BankFileId, OurFile> files_;
  std::map<std::string, FiledPayment> payments_;  // by reference
  std::map<std::string, std::string> by_uetr_;
  std::map<std::string, ToldFacts> told_;
  std::set<std::string> listed_, changed_, unknown_messages_;
  std::set<BankFileId> arrived_;
  ReportFindings found_;
};
}  // namespace

std::optional<Money> money_of(const ReportedAmount& amount) {
  const auto currency = currency_from(amount.currency);
  const auto number = BankAmount::from(amount.value);
  if (!currency || !number || !number->fits(currency->exponent())) return std::nullopt;
  const auto minor = parse_amount(number->text(currency->exponent()), *currency);
  return minor ? std::optional(Money{*minor, *currency}) : std::nullopt;
}

ReportFindings findings_of(const BankReport& report, BankFileStore& store) {
  return ReportReading(report, store).run();
}
}  // namespace settled
