#include "tools/sandbox/statements/statement_book.hpp"

#include "domain/beneficiaries/bank_account.hpp"
#include "domain/written/written_amount.hpp"
#include "security/hmac.hpp"
#include "text/json/json_text.hpp"
#include "text/words.hpp"
#include "tools/sandbox/json_fields.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>

namespace settled::sandbox {
namespace {
struct SandboxAccount {
  std::string holder;
  Currency currency;

  bool has(const Payment& payment) const {
    return payment.amount.currency == currency &&
           (holder == "ALL" || payment.creditor_bank.starts_with(holder));
  }
};

Result<SandboxAccount> account_from(std::string_view number) {
  constexpr std::string_view prefix = "SBX-";
  if (const auto iban = iban_from(number))
    return SandboxAccount{iban->text, *currency_from(in_uemoa(iban->country()) ? "XOF" : "EUR")};
  const auto dash = number.rfind('-');
  if (number.starts_with(prefix) && dash > prefix.size())
    if (const auto currency = currency_from(number.substr(dash + 1)))
      return SandboxAccount{std::string(number.substr(prefix.size(), dash - prefix.size())), *currency};
  return Refusal{Errc::not_found, "/account",
                 verbatim("an account here has a number such as SBX-DAKRSNDA-XOF")};
}

Refusal wrong_field(const char* field, const std::string& why) {
  return {Errc::invalid_value, field, verbatim(why)};
}

/// It fits into the 16 characters of MT940.
std::string bank_reference_of(const std::string& id) { return "B" + sha256_hex(id).substr(0, 15); }

/// The same payment, booked once more.
BookedLine second_line(BookedLine line, std::string_view fault) {
  line.bank_reference = bank_reference_of(line.bank_reference + std::string(fault));
  if (fault == "twice") return line;
  line.amount = -line.amount;
  line.kind = fault == "returned" ? BookedLine::Kind::returned : BookedLine::Kind::reversal;
  return line;
}
}  // namespace

StatementBook::StatementBook(const std::filesystem::path& folder, const Bank& bank)
    : bank_(bank), log_(folder / "statement-lines.jsonl", [this](std::string_view line) {
        auto added = added_from(line, Date{});
        if (!added) throw std::runtime_error("statement-lines.jsonl: " + added.refusal().detail.in(Lang::en));
        remember(std::move(*added));
      }) {}

Result<StatementBook::Added> StatementBook::added_from(std::string_view json, Date today) {
  const auto in =
      JsonFields::parse(json, {"id", "account", "amount", "date", "kind", "reference", "name", "text"});
  if (!in) return in.refusal();
  std::map<std::string, std::string> said{{"date", settled::to_string(today)}, {"kind", "transfer"}};
  for (const std::string name : {"id", "account", "amount", "date", "kind", "reference", "name", "text"}) {
    if (!in->has(name) && name != "id" && name != "account" && name != "amount") continue;
    const auto text = in->text(name, 140);
    if (!text) return text.refusal();
    said[name] = *text;
  }
  const auto account = account_from(said["account"]);
  if (!account) return account.refusal();
  const bool out = said["amount"].starts_with('-');
  const auto amount = positive_amount(said["amount"].substr(out ? 1 : 0), account->currency);
  const auto day = date_from(said["date"]);
  constexpr std::array<std::string_view, 4> kinds{"transfer", "charge", "returned", "reversal"};
  const auto kind = named<BookedLine::Kind>(kinds, said["kind"]);
  if (!amount) return wrong_field("/amount", amount.refusal().detail.in(Lang::en));
  if (!day) return wrong_field("/date", "a day is written YYYY-MM-DD");
  if (!kind) return wrong_field("/kind", "the kinds are transfer, charge, returned and reversal");
  return Added{said["id"],
               said["account"],
               *day,
               {.amount = out ? -amount->minor : amount->minor,
                .reference = said["reference"],
                .bank_reference = bank_reference_of(said["id"]),
                .name = said["name"],
                .text = said["text"],
                .kind = *kind}};
}

bool StatementBook::remember(Added added) {
  if (!ids_.insert(added.id).second) return false;
  auto account = added.account;
  added_.emplace(std::move(account), std::move(added));
  return true;
}

std::optional<Refusal> StatementBook::add(std::string_view json, Date today) {
  const auto added = added_from(json, today);
  if (!added) return added.refusal();
  auto dated = nlohmann::json::parse(json);
  dated["date"] = settled::to_string(added->day);
  const std::lock_guard lock(mutex_);
  if (remember(*added)) log_.append(dated.dump());
  return std::nullopt;
}

Result<DayStatement> StatementBook::statement_of(const std::string& number, Date day) const {
  const auto account = account_from(number);
  if (!account) return account.refusal();
  const std::lock_guard lock(mutex_);
  DayStatement statement{number, account->currency, day};
  const auto book = [&](Date booked, BookedLine line) {
    if (booked < day) statement.opening = must_add(statement.opening, line.amount);
    if (booked == day) statement.lines.push_back(std::move(line));
  };
  for (auto [at, end] = added_.equal_range(number); at != end; ++at) book(at->second.day, at->second.line);
  for (const Payment& payment : bank_.executed([&](const Payment& one) {
         return one.account.empty() ? account->has(one) : one.account == number;
       })) {
    using namespace std::chrono;
    book(floor<days>(sys_time<microseconds>(microseconds(payment.executed_at))),
         {.amount = -payment.amount.minor,
          .reference = payment.reference,
          .bank_reference = bank_reference_of(payment.id),
          .account = payment.wallet,
          .bank = payment.wallet.empty() ? payment.creditor_bank : ""});
  }
  return statement;
}

std::optional<Refusal> plant_faults(DayStatement& statement, std::string_view faults) {
  auto& lines = statement.lines;
  auto untouched = lines.size();  // each fault of a payment takes the next one from the end
  while (!faults.empty()) {
    const std::string fault(faults.substr(0, faults.find(',')));
    faults.remove_prefix(std::min(fault.size() + 1, faults.size()));
    const auto bank_reference =
        bank_reference_of(fault + settled::to_string(statement.day) + std::to_string(faults.size()));
    if (fault == "charge") {
      lines.push_back({.amount = -1'500,
                       .bank_reference = bank_reference,
                       .text = "Frais de tenue de compte",
                       .kind = BookedLine::Kind::charge});
    } else if (fault == "unknown") {
      lines.push_back({.amount = -77'701,
                       .reference = "CHQ-4471",
                       .bank_reference = bank_reference,
                       .name = "Garage du Port"});
    } else if (fault == "wrong_sum") {
      statement.closing_error += 1;
    } else if (fault == "wrong_opening") {
      statement.opening += 1;
    } else if (fault != "missing" && fault != "amount" && fault != "twice" && fault != "returned" &&
               fault != "reversed") {
      return wrong_field(
          "/faults",
          "the faults are missing, amount, twice, returned, reversed, charge, unknown, wrong_sum "
          "and wrong_opening");
    } else if (untouched-- == 0) {
      return wrong_field("/faults", "the statement has too few lines for these faults");
    } else if (fault == "missing") {
      lines.erase(lines.begin() + static_cast<std::ptrdiff_t>(untouched));
    } else if (fault == "amount") {
      lines[untouched].amount -= 1;
    } else {
      lines.push_back(second_line(lines[untouched], fault));
    }
  }
  return std::nullopt;
}

}  // namespace settled::sandbox
