#include "domain/bank_files/bank_report.hpp"

#include "domain/payouts/bank_reasons.hpp"
#include "domain/statements/bank_amount.hpp"
#include "text/catalogue/bank_files.hpp"
#include "text/encoding/utf8.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace settled {
namespace {

Refusal not_ours(Text why) { return {Errc::file_refused, "", std::move(why)}; }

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

/// `filed`: it says nothing.
FiledStatus meaning_of(const ReportedStatus& said) {
  constexpr auto under_way = std::to_array<std::string_view>(
      {"RCVD", "ACTC", "ACCP", "ACWC", "ACSP", "ACFC", "ACWP", "PDNG", "PART"});
  if (said.status == "ACSC" || said.status == "ACCC") return FiledStatus::paid;
  if (reason_of_class(said, ReasonClass::not_received)) return FiledStatus::filed;
  if (said.status == "RJCT" || said.status == "CANC")
    return reason_of_class(said, ReasonClass::duplicate) ? FiledStatus::accepted : FiledStatus::rejected;
  return std::ranges::count(under_way, said.status) > 0 ? FiledStatus::accepted : FiledStatus::filed;
}

/// What a part says, completed by what its whole says.
ReportedStatus within(ReportedStatus part, const ReportedStatus& whole) {
  if (part.status.empty()) part.status = whole.status;
  if (part.status != whole.status && !part.reasons.empty()) return part;
  part.reasons.insert(part.reasons.end(), whole.reasons.begin(), whole.reasons.end());
  if (part.words.empty()) part.words = whole.words;
  return part;
}

/// A wrong or closed account stops the first copy of a payment, too. But only the second one may be too late,
/// look suspicious, or lack the funds that the first one has taken.
bool holds_for_each_copy(std::string_view reason) {
  constexpr auto of_beneficiary = std::to_array<std::string_view>({"AC01", "AC03", "AC04", "BE01", "RC01"});
  return std::ranges::count(of_beneficiary, reason) > 0;
}

class ReportReading {
 public:
  ReportReading(const BankReport& report, BankFileStore& store) : report_(report), store_(store) {}

  Result<ReportFindings> run() {
    if (report_.payments.empty() && (report_.groups.empty() || report_.kind == BankReport::Kind::returns))
      return not_ours(say_bank_file("names_no_payment"));
    for (const ReportedGroup& group : report_.groups)
      if (auto wrong = take_group(group)) return std::move(*wrong);
    load_named_payments();
    for (const ReportedPayment& line : report_.payments)
      if (auto wrong = take_line(line)) return std::move(*wrong);

    for (auto& [reference, payment] : payments_) {
      const auto whole = files_.find(payment.file);
      if (whole != files_.end() && !listed_.contains(reference)) take_unlisted(payment, whole->second);
      if (changed_.contains(reference)) found_.changed.push_back(std::move(payment));
    }
    found_.about.assign(arrived_.begin(), arrived_.end());
    return std::move(found_);
  }

 private:
  struct OurFile {
    BankFile file;
    ReportedStatus said = {};
    bool loaded = false, has_batch = false;
    bool has_doubtful_line = false;  // the bank calls one a duplicate, or does not know it
    std::size_t paid_lines = 0;
  };

  /// Null: we have sent no such message.
  OurFile* file_named(const std::string& message_id) {
    for (auto& [id, one] : files_)
      if (one.file.message_id == message_id) return &one;
    auto file = store_.file_with_message(message_id);
    return file ? &files_.try_emplace(file->id, OurFile{*file}).first->second : nullptr;
  }

  void remember(std::vector<FiledPayment>&& payments) {
    for (FiledPayment& one : payments) {
      const auto reference = one.settlement->reference;
      payments_.try_emplace(reference, std::move(one));
    }
  }

  void load(OurFile& ours) {
    if (!std::exchange(ours.loaded, true)) remember(store_.payments_of(ours.file.id));
  }

  void load_named_payments() {
    std::vector<std::string> references;
    for (const ReportedPayment& line : report_.payments)
      if (!payments_.contains(line.end_to_end))
        references.insert(references.end(), {line.end_to_end, line.instruction});
    if (!references.empty()) remember(store_.payments(references));
  }

  std::optional<Refusal> take_group(const ReportedGroup& group) {
    OurFile* ours = file_named(group.message_id);
    // The one batch of our file has the id of the file.
    if (!ours || (!group.batch_id.empty() && group.batch_id != group.message_id))
      return not_ours(say_bank_file("unknown_message", excerpt(ours ? group.batch_id : group.message_id)));
    // If the batch stands there twice, each status is about its own lines.
    ours->said =
        !group.batch_id.empty() && std::exchange(ours->has_batch, true)
            ? ReportedStatus{"PART", within(group.said, {group.said.status, ours->said.reasons}).reasons}
            : within(group.said, ours->said);
    if (meaning_of(ours->said) != FiledStatus::filed) arrived_.insert(ours->file.id);
    if (ours->file.payments == 0 || (ours->said.status.empty() && group.control_sum.empty()))
      return std::nullopt;
    load(*ours);
    BankAmount sum;
    for (const auto& [reference, one] : payments_)
      if (const Money& amount = one.settlement->order.amount; one.file == ours->file.id)
        sum += BankAmount::from(format_amount(amount.minor, amount.currency)).value_or(BankAmount());
    if (!group.control_sum.empty() && BankAmount::from(group.control_sum) != sum)
      return not_ours(
          say_bank_file("other_amount", excerpt(group.control_sum), group.message_id, sum.text()));
    if (const auto count = std::to_string(ours->file.payments);
        !group.count.empty() && BankAmount::from(group.count) != BankAmount::from(count))
      return not_ours(
          say_bank_file("other_amount", "NbOfTxs " + excerpt(group.count), group.message_id, count));
    return std::nullopt;
  }

  FiledPayment* payment_of(const ReportedPayment& line, OurFile* ours) {
    for (const std::string* name : {&line.end_to_end, &line.instruction})
      if (const auto at = payments_.find(*name); at != payments_.end()) return &at->second;
    if (!ours || line.uetr.empty()) return nullptr;
    load(*ours);
    const auto at =
        std::ranges::find(payments_, line.uetr, [](const auto& one) { return uetr_of(one.first); });
    return at == payments_.end() ? nullptr : &at->second;
  }

  std::optional<Refusal> take_line(const ReportedPayment& line) {
    const bool is_status = report_.kind == BankReport::Kind::status;
    // A return may name the message of a bank on the way.
    OurFile* ours = line.message_id.empty() ? nullptr : file_named(line.message_id);
    if (is_status && !ours && !line.message_id.empty())
      return not_ours(say_bank_file("unknown_message", excerpt(line.message_id)));
    if (is_status && ours && ours->file.payments == 0)
      return std::nullopt;  // the status of a question or a recall

    FiledPayment* payment = payment_of(line, ours);
    if (!payment || (is_status && (!payment->file || (ours && payment->file != ours->file.id))))
      return not_ours(
          say_bank_file("unknown_payment",
                        excerpt(line.end_to_end.empty() ? line.instruction + line.uetr : line.end_to_end)));
    const Settlement& s = payment->settlement;
    const auto other_amount = [&](const ReportedAmount& named) {
      return not_ours(say_bank_file("other_amount", excerpt(named.value + ' ' + named.currency), s.reference,
                                    format_for_people(s.order.amount.minor, s.order.amount.currency)));
    };
    if (!line.amount.value.empty() && money_of(line.amount) != s.order.amount)
      return other_amount(line.amount);
    const bool again = !listed_.insert(s.reference).second;

    if (is_status) {
      take_status(*payment, line, ours ? *ours : *file_named(store_.file(payment->file).message_id));
      return std::nullopt;
    }
    if (report_.kind == BankReport::Kind::returns) {
      const auto back = money_of(line.returned);
      if (again || !back || back->currency != s.order.amount.currency || back->minor > s.order.amount.minor)
        return other_amount(line.returned);
      found_.returns.push_back({s.id, *back, main_reason(line.said)});
    } else if (payment->recall_answer.empty() || payment->recall_answer == "PDCR") {
      payment->recall_answer = excerpt(line.said.status);
      payment->recall_code = main_reason(line.said);
      changed_.insert(s.reference);
    }
    if (payment->file && !reason_of_class(line.said, ReasonClass::not_received))
      arrived_.insert(payment->file);
    return std::nullopt;
  }

  void take_status(FiledPayment& payment, const ReportedPayment& line, OurFile& ours) {
    const auto said = within(line.said, ours.said);
    const FiledStatus news = meaning_of(said);
    if (news != FiledStatus::filed) arrived_.insert(payment.file);
    ours.has_doubtful_line =
        ours.has_doubtful_line || (said.status == "RJCT" && news != FiledStatus::rejected);
    if (news == FiledStatus::paid) ++ours.paid_lines;
    const bool of_the_copy =
        ours.file.uploads > 1 && news == FiledStatus::rejected && !holds_for_each_copy(main_reason(said));
    if (!refuses_a_copy(ours) && !of_the_copy) move_on(payment, news, said, line.bank_reference);
  }

  /// The bank may refuse the second copy of a file, as too late, and have paid the first.
  static bool refuses_a_copy(const OurFile& ours) {
    return ours.file.uploads > 1 && meaning_of(ours.said) == FiledStatus::rejected;
  }

  void take_unlisted(FiledPayment& payment, const OurFile& ours) {
    const FiledStatus news = meaning_of(ours.said);
    if (report_.kind != BankReport::Kind::status || refuses_a_copy(ours)) return;
    if (news == FiledStatus::rejected && (ours.has_doubtful_line || ours.paid_lines > 0)) return;
    // "The file is paid" is about the payments that the bank has not refused before.
    const bool refused_before =
        payment.status == FiledStatus::rejected ||
        (ours.file.uploads == 1 && class_of_reason(payment.code) == ReasonClass::duplicate);
    if (news != FiledStatus::paid || !refused_before)
      move_on(payment, news, news == FiledStatus::rejected ? ours.said : ReportedStatus{}, "");
  }

  void move_on(FiledPayment& payment, FiledStatus news, const ReportedStatus& said,
               const std::string& bank_reference) {
    using enum FiledStatus;
    const auto& reference = payment.settlement->reference;
    if (has_verdict(payment.status)) {
      if (!has_verdict(news) || (payment.status != disputed && (news == paid) == (payment.status == paid)))
        return;
      found_.contradiction = say_bank_file("paid_and_refused", reference);
      news = disputed;
    }
    if (news == filed || (news == payment.status && said.reasons.empty())) return;
    if (news == accepted && payment.status == filed && payment.settlement->status == Status::ROLLED_BACK)
      found_.contradiction = say_bank_file("accepted_after_the_end", reference);
    payment.status = news;
    payment.code = main_reason(said);
    payment.words = said.words;
    if (!bank_reference.empty()) payment.bank_reference = excerpt(bank_reference);
    changed_.insert(reference);
  }

  const BankReport& report_;
  BankFileStore& store_;
  std::map<BankFileId, OurFile> files_;
  std::map<std::string, FiledPayment> payments_;  // by reference
  std::set<std::string> listed_, changed_;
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

Result<ReportFindings> findings_of(const BankReport& report, BankFileStore& store) {
  return ReportReading(report, store).run();
}
}  // namespace settled
