#include "tools/sandbox/books/wayward_bank.hpp"

#include "tools/sandbox/files/bank_answers.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace settled::sandbox {
namespace {

Date day_of_booking(std::chrono::days ahead = {}) {
  return std::chrono::floor<std::chrono::days>(std::chrono::system_clock::now()) + ahead;
}

Payment payment_of(const Transfer& transfer) {
  Payment payment;
  payment.id = "bp_" + transfer.order.reference;
  payment.reference = transfer.order.reference;
  payment.amount = transfer.order.amount;
  payment.standing = transfer.standing;
  if (transfer.standing == Standing::REJECTED) payment.code = transfer.fate.code;
  return payment;
}

BookedLine debit_line(const Transfer& transfer) {
  return {.amount = -transfer.order.amount.minor, .reference = transfer.order.reference};
}

BookedLine return_line(const Transfer& transfer, const ComingBack& back) {
  if (back.line == ComingBack::Line::unnamed) return {.amount = back.amount, .text = back.text};
  return {
      .amount = back.amount,
      .reference = transfer.order.reference,
      .kind = back.line == ComingBack::Line::coded ? BookedLine::Kind::returned : BookedLine::Kind::transfer,
      .reason = back.code};
}

std::string in_words(const ComingBack& back) {
  switch (back.line) {
    case ComingBack::Line::coded:
      return "with the reason " + back.code;
    case ComingBack::Line::bare:
      return "without a reason";
    case ComingBack::Line::unnamed:
      break;
  }
  return "without our reference, with the text '" + back.text + "'";
}

}  // namespace

void WaywardBank::after(int turns, std::function<void()> work) {
  agenda_.emplace(turn_ + turns, std::move(work));
}

void WaywardBank::turn(std::mt19937_64& chance) {
  while (const auto due = std::distance(agenda_.begin(), agenda_.upper_bound(turn_))) {
    const auto drawn = static_cast<std::ptrdiff_t>(chance() % static_cast<std::uint64_t>(due));
    agenda_.extract(std::next(agenda_.begin(), drawn)).mapped()();
  }
  ++turn_;
}

void WaywardBank::book_after(int turns, std::size_t account, BookedLine line) {
  after(turns, [this, account, line = std::move(line)] { terms_.accounts.at(account).book(line); });
}

bool WaywardBank::idle() const {
  return agenda_.empty() && std::ranges::none_of(terms_.accounts, &AccountBook::has_news);
}

AccountBook& WaywardBank::account_of(const Transfer& transfer) {
  const auto named = std::ranges::find(terms_.accounts, transfer.order.account, &AccountBook::number);
  return named == terms_.accounts.end() ? terms_.accounts.back() : *named;
}

void WaywardBank::send_statement(AccountBook& account, Date day) {
  mailbox_.send(account.next_statement(day));
  for (Transfer& transfer : log_) {
    if (&account_of(transfer) != &account) continue;
    terms_.note(transfer, fmt::format("sends a statement; so far it has debited {} and returned {}",
                                      transfer.debited, transfer.returned));
    transfer.corrected_by_statement = false;
    transfer.told_paid = transfer.debited > 0;
  }
}

void WaywardBank::send_statements() {
  for (AccountBook& account : terms_.accounts)
    if (account.has_news()) send_statement(account, day_of_booking());
}

void WaywardBank::close_books(std::chrono::days ahead) {
  for (AccountBook& account : terms_.accounts) send_statement(account, day_of_booking(ahead));
}

void WaywardBank::take_files() {
  for (const Upload& upload : mailbox_.take_uploads()) {
    auto file = read_client_file(upload.bytes);
    if (!messages_.insert(file.message_id).second && terms_.refuses_duplicates) file.wrong = "DU01";
    if (!file.wrong.empty())
      after(0, [this, file] { mailbox_.send(status_report(next_id(), file, "RJCT", file.wrong)); });
    else if (file.kind == ClientFile::Kind::payments)
      take_payments(file, upload.at);
    else if (file.kind == ClientFile::Kind::recall)
      for (const auto& item : file.items)
        after(0, [this, reference = item.order.reference] { answer_recall(reference); });
  }
}

void WaywardBank::take_payments(const ClientFile& file, std::chrono::steady_clock::time_point arrived) {
  std::vector<Transfer*> all;
  for (const auto& item : file.items) {
    log_.push_back({item.order, file.format, file.message_id, arrived});
    Transfer& transfer = log_.back();
    terms_.note(transfer, "has it in " + file.message_id);
    transfer.fate = terms_.fate_of(transfer);
    all.push_back(&transfer);
  }
  if (terms_.books_sums && all.size() > 1) return after(0, [this, all] { end_as_sum(all); });
  for (Transfer* transfer : all) {
    if (transfer->fate.end == Fate::End::lost) {
      after(0, [this, transfer] { advise_phantom(*transfer); });
      continue;
    }
    if (transfer->fate.receipt) after(0, [this, transfer] { report(*transfer); });
    after(transfer->fate.ends_after, [this, transfer] { end(*transfer); });
  }
}

void WaywardBank::end_as_sum(const std::vector<Transfer*>& file) {
  BookedLine sum{.batch = file.front()->message_id};
  for (Transfer* transfer : file) {
    // Only the reports can say which payments the sum lacks.
    if (transfer->fate.end == Fate::End::refused) {
      transfer->fate.reported_after = 0;
      refuse(*transfer, transfer->fate.code);
      continue;
    }
    transfer->debited = transfer->order.amount.minor;
    sum.amount -= transfer->debited;
    terms_.note(*transfer, "debits it in the sum of its file");
    go_on(*transfer);
  }
  if (sum.amount != 0) account_of(*file.front()).book(sum);
}

void WaywardBank::end(Transfer& transfer) {
  if (transfer.standing != Standing::PENDING) return;
  if (transfer.fate.end == Fate::End::refused) return refuse(transfer, transfer.fate.code);
  debit(transfer);
  go_on(transfer);
}

void WaywardBank::debit(Transfer& transfer) {
  const auto line = account_of(transfer).book(debit_line(transfer));
  terms_.note(transfer, transfer.debited == 0 ? "debits it" : "debits it a second time");
  transfer.debited += transfer.order.amount.minor;
  if (const auto turns = transfer.fate.advised_after)
    after(*turns, [this, &transfer, line] {
      mailbox_.send(account_of(transfer).advice_of(line, day_of_booking()));
      transfer.told_paid = true;
      terms_.note(transfer, "advises a debit");
    });
}

void WaywardBank::go_on(Transfer& transfer) {
  const Fate& fate = transfer.fate;
  transfer.standing = Standing::COMPLETED;
  if (fate.twice) {
    debit(transfer);
    transfer.corrected_by_statement = true;
  }
  if (fate.reported_after) after(*fate.reported_after, [this, &transfer] { report(transfer); });
  for (const ComingBack& back : fate.returns) give_back(transfer, back);
  if (fate.phantom != Fate::Phantom::debit) after(1, [this, &transfer] { advise_phantom(transfer); });
}

void WaywardBank::refuse(Transfer& transfer, const std::string& code) {
  transfer.standing = Standing::REJECTED;
  transfer.fate.code = code;
  terms_.note(transfer, "refuses it with " + code);
  if (const auto turns = transfer.fate.reported_after) after(*turns, [this, &transfer] { report(transfer); });
}

void WaywardBank::report(Transfer& transfer) {
  mailbox_.send(status_report(next_id(), {.format = transfer.format, .message_id = transfer.message_id}, "",
                              "", {{transfer.message_id, transfer.order.reference, payment_of(transfer)}}));
  transfer.told_paid = transfer.standing == Standing::COMPLETED;
  transfer.told_refused = transfer.standing == Standing::REJECTED;
  terms_.note(transfer, fmt::format("reports it as {}", to_string(transfer.standing)));
}

void WaywardBank::advise_phantom(Transfer& transfer) {
  using enum Fate::Phantom;
  const Fate& fate = transfer.fate;
  if (fate.phantom == none) return;
  const auto amount = transfer.order.amount.minor;
  const auto line = fate.phantom == debit      ? debit_line(transfer)
                    : fate.phantom == returned ? return_line(transfer, {.amount = amount})
                                               : BookedLine{.amount = amount + 1, .text = fate.phantom_text};
  mailbox_.send(account_of(transfer).advice_of(line, day_of_booking()));
  transfer.corrected_by_statement = true;
  terms_.note(transfer, fmt::format("advises {} of {} that it never books",
                                    fate.phantom == debit      ? "a debit"
                                    : fate.phantom == returned ? "a return"
                                                               : "a funding",
                                    std::abs(line.amount)));
}

void WaywardBank::give_back(Transfer& transfer, const ComingBack& back) {
  struct Progress {
    bool booked = false, reported = false;
  };
  const auto done = std::make_shared<Progress>();
  const int unnamed = back.line == ComingBack::Line::unnamed ? 1 : 0;
  transfer.to_return += back.amount;
  after(back.booked_after, [this, &transfer, back, done, unnamed] {
    const auto line = account_of(transfer).book(return_line(transfer, back));
    done->booked = true;
    transfer.returned += back.amount;
    transfer.to_return -= back.amount;
    if (done->reported)
      transfer.announced -= back.amount;
    else
      transfer.unexplained_credits += unnamed;
    terms_.note(transfer, fmt::format("books a return of {} {}", back.amount, in_words(back)));
    if (back.advised_after)
      after(*back.advised_after, [this, &transfer, line] {
        mailbox_.send(account_of(transfer).advice_of(line, day_of_booking()));
        terms_.note(transfer, fmt::format("advises the return of {}", line.amount));
      });
  });
  if (!back.reported_after) return;
  after(*back.reported_after, [this, &transfer, back, done, unnamed] {
    const ReturnedPart part{next_id(), back.amount};
    mailbox_.send(payment_return(next_id(), payment_of(transfer), back.code, part));
    done->reported = true;
    if (done->booked)
      transfer.unexplained_credits -= unnamed;
    else
      transfer.announced += back.amount;
    terms_.note(transfer, fmt::format("reports a return of {} with {}", back.amount, back.code));
  });
}

void WaywardBank::answer_recall(const std::string& reference) {
  const auto answer = [&](const char* refusal) {
    mailbox_.send(recall_answer(next_id(), reference, refusal));
  };
  const auto at = std::ranges::find(log_, reference, [](const Transfer& one) { return one.order.reference; });
  if (at == log_.end()) return answer("NOOR");
  Transfer& transfer = *at;
  terms_.note(transfer, "has a recall");
  const bool waits = transfer.standing == Standing::PENDING && transfer.fate.end != Fate::End::lost;
  if (waits && !transfer.fate.recalled_early.empty()) return refuse(transfer, transfer.fate.recalled_early);

  auto back = transfer.fate.recalled.value_or(ComingBack{});
  back.amount = std::min(back.amount, transfer.out() - transfer.to_return);
  if (back.amount == 0) return answer(transfer.debited == 0 ? "NOOR" : "CUST");
  answer("");
  give_back(transfer, back);
}

}  // namespace settled::sandbox
