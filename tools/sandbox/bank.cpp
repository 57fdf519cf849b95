#include "tools/sandbox/bank.hpp"

#include "domain/rails/rail.hpp"
#include "security/hmac.hpp"
#include "text/json/json_text.hpp"
#include "text/time.hpp"

#include <nlohmann/json.hpp>
#include <simdjson.h>

#include <algorithm>
#include <array>
#include <stdexcept>
#include <tuple>

namespace settled::sandbox {
namespace {
constexpr std::array<std::string_view, 4> standings{"PENDING", "COMPLETED", "REJECTED", "LATE"};

std::int64_t now_ms() { return wall_time() / 1000; }
std::string said(int status, const Payment& payment) {
  std::string text = std::to_string(status) + ' ' + std::string(to_string(payment.standing));
  return payment.code.empty() ? text : text + ' ' + payment.code;
}
}  // namespace

/// One line of the log. A checker needs the first fields, and a restart needs the others.
struct Bank::Line {
  std::string_view op;
  std::string_view reference;
  const Payment* payment = nullptr;  // amount, creditor and digest; if `changes`, also its new standing
  bool changes = false;
  bool signature_ok = true;
  bool effect = false;
  std::string answer{};
};

std::string_view to_string(Standing standing) { return standings.at(static_cast<std::size_t>(standing)); }
std::optional<Standing> standing_from(std::string_view text) {
  for (std::size_t i = 0; i < standings.size(); ++i)
    if (standings[i] == text) return static_cast<Standing>(i);
  return std::nullopt;
}

std::string business_digest(const Order& o) {
  std::string text = o.reference + '\n' + std::to_string(o.amount.minor) + '\n';
  text.append(o.amount.currency.code()).append(1, '\n').append(o.debtor_bank).append(1, '\n');
  text.append(o.creditor_bank).append(1, '\n').append(o.settlement_date).append(1, '\n').append(o.method);
  if (!o.purpose.empty()) text.append(1, '\n').append(o.purpose);
  if (o.collects) text.append("\nCOLLECT");
  if (!o.wallet.empty()) text.append(1, '\n').append(o.wallet);
  if (!o.beneficiary.empty()) text.append(1, '\n').append(o.beneficiary);
  return sha256_hex(text);
}

std::string to_json(const Payment& p) {
  nlohmann::ordered_json out{{"id", p.id},
                             {"reference", p.reference},
                             {"status", to_string(p.standing)},
                             {"amount", format_amount(std::abs(p.amount.minor), p.amount.currency)},
                             {"currency", p.amount.currency.code()}};
  if (p.standing == Standing::REJECTED) out["code"] = p.code, out["reason"] = p.reason;
  return out.dump();
}

int Verdict::http_status() const {
  if (kind == Kind::reference_reused) return 409;
  switch (payment.standing) {
    case Standing::PENDING:
      return 202;
    case Standing::REJECTED:
      return 422;
    case Standing::LATE:
      return 504;
    case Standing::COMPLETED:
      break;
  }
  return kind == Kind::first ? 201 : 200;
}

Bank::Bank(BankSettings settings)
    : settings_(std::move(settings)),
      log_(settings_.data_dir / "bank.jsonl", [this](std::string_view line) { restore(line); }) {
  executor_ = std::thread([this] { execute_due(); });
}

Bank::~Bank() {
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  wake_.notify_all();
  executor_.join();
}

void Bank::write(const Line& line) {
  const Payment* p = line.payment;
  JsonObject out;
  out.number("n", static_cast<std::int64_t>(log_.next_number()))
      .text("ts", rfc3339(p && line.effect ? p->executed_at : wall_time()))
      .text("bank", settings_.name)
      .text("op", line.op)
      .text("e2e", line.reference)
      .number("amount", p ? p->amount.minor : 0)
      .text("ccy", p ? p->amount.currency.code() : "")
      .text("creditor", p ? std::string_view{p->creditor_bank} : "")
      .text("biz_sha", p ? std::string_view{p->digest} : "")
      .flag("sig_ok", line.signature_ok)
      .flag("effect", line.effect)
      .text("answer", line.answer);
  if (p && line.changes) {
    out.text("id", p->id).text("status", to_string(p->standing));
    if (!p->code.empty()) out.text("code", p->code).text("reason", p->reason);
    if (p->due_ms != 0) out.number("due_ms", p->due_ms);
    if (p->hidden) out.raw("hidden", "true");
    if (!p->wallet.empty()) out.text("wallet", p->wallet);
    if (!p->account.empty()) out.text("account", p->account);
  }
  log_.append(out.done());
  if (line.effect && line.reference.starts_with(certification_prefix))
    ++test_executions_[std::string(line.reference)];
}

void Bank::restore(std::string_view line) {
  ++lines_restored_;
  thread_local simdjson::dom::parser parser;
  simdjson::dom::element in;
  const auto text = [&in](const char* name) {
    std::string_view value;
    return in[name].get(value) ? std::string() : std::string(value);
  };
  const auto fail = [this](const char* what) {
    throw std::runtime_error("line " + std::to_string(lines_restored_) + " of bank.jsonl: " + what);
  };
  if (parser.parse(line.data(), line.size()).get(in)) fail("not JSON");
  const auto standing = standing_from(text("status"));
  if (!standing) return;  // a request that changed nothing
  Payment p{text("id"),     text("e2e"), text("creditor"), text("biz_sha"), {}, *standing, text("code"),
            text("reason"), 0,           text("wallet")};
  const auto currency = currency_from(text("ccy"));
  bool effect = false;
  if (!currency || p.reference.empty() || in["amount"].get(p.amount.minor) || in["effect"].get(effect))
    fail("a field is missing");
  p.amount.currency = *currency;
  p.account = text("account");
  if (in["due_ms"].get(p.due_ms)) p.due_ms = 0;
  if (in["hidden"].get(p.hidden)) p.hidden = false;
  if (effect) move(p.creditor_bank, p.amount);
  if (effect) p.executed_at = time_from(text("ts")).value_or(0);
  remember(std::move(p));
}

void Bank::remember(Payment payment) {
  if (payment.standing == Standing::PENDING || payment.standing == Standing::LATE)
    due_.emplace(payment.due_ms, payment.id);
  auto& place = payments_[payment.id];
  place = std::move(payment);
}

// Made of the reference, so the log has all that a restart needs.
std::string Bank::id_of(const std::string& reference) const {
  return "bp_" + sha256_hex(settings_.name + '\n' + reference).substr(0, 24);
}

bool Bank::can_move(const std::string& creditor, Money amount) const {
  const auto our = ours_.find(amount.currency);
  const auto their = theirs_.find({creditor, amount.currency});
  return checked_add(our == ours_.end() ? 0 : our->second, -amount.minor) &&
         checked_add(their == theirs_.end() ? 0 : their->second, amount.minor);
}

void Bank::move(const std::string& creditor, Money amount) {
  // Our account may go below zero. This bank lends without limit, because the ledger under test has its own
  // limits.
  auto& our = ours_[amount.currency];
  auto& their = theirs_[{creditor, amount.currency}];
  our = must_add(our, -amount.minor);
  their = must_add(their, amount.minor);
}

// Decides which standing a new order gets.
void Bank::decide(Payment& asked, const Treatment& treatment) const {
  const auto refuse = [&asked](std::string code, std::string reason) {
    asked.standing = Standing::REJECTED;
    asked.code = std::move(code);
    asked.reason = std::move(reason);
  };
  if (treatment.standing == Standing::REJECTED) return refuse(treatment.code, treatment.reason);
  if (!settings_.unknown_bank_prefix.empty() &&
      asked.creditor_bank.starts_with(settings_.unknown_bank_prefix))
    return refuse("RC01", "no bank is known here as " + asked.creditor_bank);
  if (!can_move(asked.creditor_bank, asked.amount))
    return refuse("AM02", "the amount is more than an account can hold");
  asked.standing = treatment.standing;
  asked.hidden = treatment.hidden;
  asked.code = treatment.code;
  asked.reason = treatment.reason;
  if (treatment.standing != Standing::COMPLETED) asked.due_ms = now_ms() + treatment.time.count();
}

Verdict Bank::submit(const Order& order, const Treatment& treatment) {
  Payment asked{order.id.empty() ? id_of(order.reference) : order.id,
                order.reference,
                order.other_bank(),
                business_digest(order),
                order.effect(),
                Standing::COMPLETED,
                "",
                "",
                0,
                order.wallet,
                order.callback};
  asked.account = order.account;
  Verdict verdict;
  {
    const std::lock_guard lock(mutex_);
    Line line{"SEND", order.reference, &asked, false, true, false, treatment.answer};
    const auto known = payments_.find(asked.id);
    // A LATE payment has not been processed yet. This request overtakes it, and the LATE one is then dropped,
    // because its reference is used.
    if (known != payments_.end() && known->second.standing != Standing::LATE && !treatment.forgets) {
      const bool same = known->second.digest == asked.digest;
      verdict = {same ? Verdict::Kind::repeated : Verdict::Kind::reference_reused, known->second};
    } else {
      decide(asked, treatment);
      line.changes = true;
      line.effect = asked.standing == Standing::COMPLETED;
      if (line.effect) asked.executed_at = wall_time();
      verdict = {Verdict::Kind::first, asked};
    }
    if (line.answer.empty())
      line.answer = verdict.kind == Verdict::Kind::reference_reused
                        ? "409 reference_reused"
                        : said(verdict.http_status(), verdict.payment);
    write(line);
    if (line.effect) move(asked.creditor_bank, asked.amount);
    if (line.changes) remember(asked);
    if (line.changes && asked.due_ms == 0) settings_.on_end(asked);
  }
  if (verdict.payment.due_ms != 0) wake_.notify_all();
  return verdict;
}

std::optional<Payment> Bank::inquire(const std::string& id, std::string_view asked, std::string_view answer) {
  std::optional<Payment> found;
  const std::lock_guard lock(mutex_);
  const auto at = payments_.find(id);
  if (at != payments_.end() && at->second.standing != Standing::LATE && !at->second.hidden)
    found = at->second;
  Line line{"INQUIRY", found ? std::string_view{found->reference} : asked, found ? &*found : nullptr};
  line.answer = !answer.empty() ? std::string(answer) : found ? said(200, *found) : "404 not_found";
  write(line);
  return found;
}

std::optional<Payment> Bank::by_reference(const std::string& reference, std::string_view answer) {
  return inquire(id_of(reference), reference, answer);
}

std::optional<Payment> Bank::by_id(const std::string& id, std::string_view answer) {
  return inquire(id, "", answer);
}

void Bank::note(std::string_view op, std::string_view reference, bool signature_ok, std::string_view answer) {
  const std::lock_guard lock(mutex_);
  write({op, reference, nullptr, false, signature_ok, false, std::string(answer)});
}

void Bank::note_order(const Order& order, std::string_view answer) {
  const Payment asked{"",
                      order.reference,
                      order.other_bank(),
                      business_digest(order),
                      order.effect(),
                      Standing::COMPLETED,
                      "",
                      "",
                      0};
  const std::lock_guard lock(mutex_);
  write({"SEND", order.reference, &asked, false, true, false, std::string(answer)});
}

std::string Bank::creditor_of(const std::string& reference_or_id) const {
  const std::lock_guard lock(mutex_);
  auto at = payments_.find(reference_or_id);
  if (at == payments_.end()) at = payments_.find(id_of(reference_or_id));
  return at == payments_.end() ? std::string() : at->second.creditor_bank;
}

int Bank::executions_of(const std::string& reference) const {
  const std::lock_guard lock(mutex_);
  const auto at = test_executions_.find(reference);
  return at == test_executions_.end() ? 0 : at->second;
}

std::int64_t Bank::given_to(const std::string& bank, Currency currency) const {
  const std::lock_guard lock(mutex_);
  const auto at = theirs_.find({bank, currency});
  return at == theirs_.end() ? 0 : at->second;
}

std::vector<Payment> Bank::executed(const std::function<bool(const Payment&)>& wanted) const {
  std::vector<Payment> found;
  const std::lock_guard lock(mutex_);
  for (const auto& [id, payment] : payments_)
    if (payment.standing == Standing::COMPLETED && !payment.reference.starts_with(certification_prefix) &&
        wanted(payment))
      found.push_back(payment);
  std::sort(found.begin(), found.end(), [](const Payment& a, const Payment& b) {
    return std::tie(a.executed_at, a.id) < std::tie(b.executed_at, b.id);
  });
  return found;
}

std::string Bank::accounts_json() {
  auto ours = nlohmann::ordered_json::array(), banks = nlohmann::ordered_json::array();
  const std::lock_guard lock(mutex_);
  for (const auto& [currency, minor] : ours_)
    ours.push_back(
        {{"currency", currency.code()}, {"balance", format_amount(minor, currency)}, {"minor", minor}});
  for (const auto& [key, minor] : theirs_)
    banks.push_back({{"bank", key.first},
                     {"currency", key.second.code()},
                     {"balance", format_amount(minor, key.second)},
                     {"minor", minor}});
  return nlohmann::ordered_json{{"ours", std::move(ours)}, {"banks", std::move(banks)}}.dump();
}

// Executes payments when they are due. Their line in the log has the op EXECUTE, because no request belongs
// to it.
void Bank::execute_due() {
  std::unique_lock lock(mutex_);
  while (!stopping_) {
    if (due_.empty()) {
      wake_.wait(lock);
      continue;
    }
    const auto left = std::chrono::milliseconds(due_.begin()->first - now_ms());
    if (left.count() > 0) {
      wake_.wait_for(lock, left);
      continue;
    }
    const auto [due_ms, id] = *due_.begin();
    due_.erase(due_.begin());
    auto& payment = payments_.at(id);
    const bool waiting = payment.standing == Standing::PENDING || payment.standing == Standing::LATE;
    // Another request with this reference was faster, or the payment was entered twice while the log was
    // read.
    if (!waiting || payment.due_ms != due_ms) continue;
    const bool fits = can_move(payment.creditor_bank, payment.amount);
    if (!fits) payment.code = "AM02", payment.reason = "the amount is more than an account can hold";
    const bool pays = payment.code.empty();
    payment.standing = pays ? Standing::COMPLETED : Standing::REJECTED;
    payment.due_ms = 0;
    if (pays) payment.executed_at = wall_time();
    payment.hidden = false;
    write(
        {"EXECUTE", payment.reference, &payment, true, true, pays, std::string(to_string(payment.standing))});
    if (pays) move(payment.creditor_bank, payment.amount);
    settings_.on_end(payment);
  }
}
}  // namespace settled::sandbox
