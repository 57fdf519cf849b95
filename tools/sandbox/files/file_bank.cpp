#include "tools/sandbox/files/file_bank.hpp"

#include "formats/zip_file.hpp"
#include "security/hmac.hpp"
#include "security/secret.hpp"
#include "text/json/json_text.hpp"
#include "text/time.hpp"

#include <fstream>
#include <future>
#include <iostream>
#include <sstream>

namespace settled::sandbox {
namespace {
namespace fs = std::filesystem;

Date day_in(std::chrono::milliseconds time) {
  return std::chrono::floor<std::chrono::days>(std::chrono::system_clock::now() + time);
}

void wait_for_disk(BankLog& log) {
  const auto written = std::make_shared<std::promise<void>>();
  const auto done = written->get_future();
  log.when_written([written] { written->set_value(); });
  done.wait();
}

/// Empty if it cannot be read.
std::string unpacked(std::string bytes, const PgpChannel* pgp) try {
  const auto most = HttpServerSettings{}.file_max;
  if (pgp) {
    auto opened = pgp->opened(bytes, most);
    if (!opened.was_signed || !opened.was_encrypted) return {};
    bytes = std::move(opened.bytes);
  }
  if (!bytes.starts_with("PK")) return bytes;
  const ZipFile zip(FileBytes(std::move(bytes)), most);
  std::ostringstream inner;
  for (const auto& part : zip.parts()) inner << PieceStream(zip.part(part.name)).rdbuf();
  return std::move(inner).str();
} catch (const SecurityError&) {
  return {};
}
}  // namespace

FileBank::FileBank(fs::path folder, bool checks_duplicates, BankAccess access, Bank& bank,
                   StatementBook& statements, FaultBook& faults)
    : folder_(std::move(folder)),
      checks_duplicates_(checks_duplicates),
      access_(std::move(access)),
      bank_(bank),
      statements_(statements),
      faults_(faults) {
  for (const char* name : {"outbox", "inbox", "archive", "quarantine", "taken", "received", "later"})
    fs::create_directories(folder_ / name);
  clerk_ = std::jthread([this](const std::stop_token& stop) { run(stop); });
}

std::string FileBank::next_id() {
  const std::lock_guard lock(id_mutex_);
  last_id_ = std::max(last_id_ + 1, wall_time());
  return std::to_string(last_id_);
}

std::set<fs::path> FileBank::files_in(const char* name) const {
  std::set<fs::path> files;
  std::error_code gone;
  for (const auto& entry : fs::directory_iterator(folder_ / name, gone))
    if (!entry.path().filename().string().starts_with('.')) files.insert(entry.path());
  return files;
}

std::string FileBank::bytes_of(const fs::path& file) {
  std::ostringstream bytes;
  bytes << std::ifstream(file, std::ios::binary).rdbuf();
  return std::move(bytes).str();
}

void FileBank::write_whole(const fs::path& file, const std::string& bytes) {
  const auto part = folder_ / ('.' + next_id());
  std::ofstream(part, std::ios::binary) << bytes;
  fs::rename(part, file);
}

void FileBank::send(const std::string& bytes, std::chrono::milliseconds after) {
  const bool is_xml = bytes.starts_with('<');
  wait_for_disk(bank_.log());
  const auto due = std::to_string(wall_time() + micros(after));
  const auto content = is_xml && access_.signer ? access_.signer->sign_xml(bytes, "") : bytes;
  write_whole(folder_ / (after.count() > 0 ? "later" : "inbox") /
                  (due + '-' + next_id() + (is_xml ? ".xml" : ".txt")),
              access_.pgp ? access_.pgp->sealed(content, "", false) : content);
}

std::optional<Refusal> FileBank::send_statement(const std::string& account, Date day,
                                                StatementFormat format) {
  const auto statement = statements_.statement_of(account, day);
  if (!statement) return statement.refusal();
  send(written_as(format, *statement));
  return std::nullopt;
}

void FileBank::give_back(const Payment& payment, const std::string& code, std::chrono::milliseconds after) {
  const auto line = JsonObject{}
                        .text("id", "return of " + payment.reference)
                        .text("account", payment.account)
                        .text("amount", format_amount(payment.amount.minor, payment.amount.currency))
                        .text("kind", "returned")
                        .text("reference", payment.reference)
                        .done();
  if (!statements_.add(line, day_in(after))) wait_for_disk(statements_.log());
  send(payment_return(next_id(), payment, code), after);
}

void FileBank::pay(const ClientFile& file, const Fault& fault, bool forgets) {
  std::vector<StatusLine> lines;
  for (const auto& [order, message_id, wrong] : file.items) {
    const auto& code = fault.kind == FaultKind::refuse && lines.empty() ? fault.code : wrong;
    const Treatment treatment{.standing = code.empty() ? Standing::COMPLETED : Standing::REJECTED,
                              .code = code,
                              .forgets = forgets};
    lines.push_back({message_id, order.reference, bank_.submit(order, treatment).payment});
    accounts_.insert(order.account);
  }
  if (fault.kind == FaultKind::silent || file.message_id.empty() || lines.empty()) return;
  const auto received = status_report(next_id(), file, "ACTC", "");
  if (fault.kind == FaultKind::pending) send(received);
  const auto verdicts = status_report(next_id(), file, "", "", lines);
  send(verdicts, fault.kind == FaultKind::pending ? fault.time : std::chrono::milliseconds(0));
  if (fault.kind == FaultKind::duplicate) send(verdicts);
  if (fault.kind == FaultKind::out_of_order) send(received);
  if (const auto& first = lines.front().payment;
      fault.kind == FaultKind::give_back && first && first->standing == Standing::COMPLETED)
    give_back(*first, fault.code, fault.time);
}

void FileBank::answer_question(const ClientFile& file) {
  std::vector<StatusLine> lines;
  lines.reserve(file.items.size());
  for (const auto& item : file.items)
    lines.push_back({item.message_id, item.order.reference, bank_.by_reference(item.order.reference)});
  send(status_report(next_id(), file, "", "", lines));
}

void FileBank::answer_recall(const ClientFile& file, const Fault& fault) {
  for (const auto& item : file.items) {
    const auto payment = bank_.by_reference(item.order.reference);
    const bool paid = payment && payment->standing == Standing::COMPLETED,
               refuses = fault.kind == FaultKind::refuse;
    send(recall_answer(next_id(), item.order.reference, !paid ? "NOOR" : refuses ? fault.code : ""));
    if (paid && !refuses) give_back(*payment, "FOCR", {});
  }
}

void FileBank::work_on(const fs::path& taken, bool again) {
  const auto bytes = unpacked(bytes_of(taken), access_.pgp.get());
  auto file = read_client_file(bytes);
  const auto kept = folder_ / "received" / sha256_hex(file.message_id.empty() ? bytes : file.message_id);
  try {
    if (access_.client) access_.client->verified_xml(bytes);
  } catch (const SecurityError&) {
    file.wrong = "DS0B";
  }
  if (checks_duplicates_ && fs::exists(kept)) file.wrong = "DU01";
  const auto fault =
      file.wrong.empty() ? faults_.decide(Operation::FILE, "").fault.value_or(Fault{}) : Fault{};
  if (fault.kind == FaultKind::drop_before) {
    fs::remove(taken);
    return;
  }
  if (!file.wrong.empty()) {
    if (!file.message_id.empty()) send(status_report(next_id(), file, "RJCT", file.wrong));
  } else if (file.kind == ClientFile::Kind::payments) {
    pay(file, fault, !checks_duplicates_ && !again);
  } else if (fault.kind != FaultKind::silent) {
    if (file.kind == ClientFile::Kind::recall)
      answer_recall(file, fault);
    else if (checks_duplicates_)
      answer_question(file);
  }
  wait_for_disk(bank_.log());
  fs::rename(taken, kept);
}

void FileBank::run(const std::stop_token& stop) {
  for (Date day = day_in({}); !stop.stop_requested();
       std::this_thread::sleep_for(std::chrono::milliseconds(50)))
    try {
      for (const auto& taken : files_in("taken")) work_on(taken, true);
      for (const auto& fresh : files_in("outbox")) {
        const auto taken = folder_ / "taken" / next_id();
        fs::rename(fresh, taken);
        work_on(taken, false);
      }
      for (const auto& later : files_in("later"))
        if (later.filename().string() < std::to_string(wall_time()))
          fs::rename(later, folder_ / "inbox" / later.filename());
      for (; day < day_in({}); day += std::chrono::days(1))
        for (const auto& account : accounts_) send_statement(account, day, StatementFormat::camt053);
    } catch (const std::exception& e) {
      std::cerr << "settled-sandbox: " << e.what() << '\n';
    }
}
}  // namespace settled::sandbox
