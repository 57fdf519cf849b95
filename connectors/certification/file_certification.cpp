#include "connectors/certification/file_certification.hpp"

#include "connectors/bank_files/file_connector.hpp"
#include "domain/payouts/bank_reasons.hpp"
#include "domain/reconciliation/open_items.hpp"
#include "domain/records/json_fields.hpp"
#include "formats/statements/statement_file.hpp"
#include "text/encoding/utf8.hpp"
#include "text/words.hpp"

#include <thread>

namespace settled {
namespace {
/// One file of payments, and perhaps a second file about it.
struct TestFile {
  enum class Case : std::uint8_t { payment, batch, refusal, duplicate, recall };
  Case kind;
  std::string reference;  // of its first payment
  std::vector<SettlementPtr> payments = {};
  int uploads = 0;
  std::string failure = {};
  std::set<std::string> paid = {}, refused = {};                         // references
  std::set<std::string> answers = {};                                    // "pain.002 RJCT AC04"
  std::map<std::string, std::set<std::string>> reports_of_payment = {};  // by their word for "paid"
  bool follow_up_answered = false;

  static constexpr std::array<std::string_view, 5> names{"payment", "batch", "refusal", "duplicate",
                                                         "recall"};
  std::string_view name() const { return names.at(static_cast<std::size_t>(kind)); }
  std::string message_id() const { return "CF" + reference.substr(2); }
  bool has_follow_up() const { return kind == Case::duplicate || kind == Case::recall; }
  bool is_paid() const { return paid.size() == payments.size(); }

  /// Empty: it has passed.
  std::string_view finding() const {
    if (kind == Case::refusal && !refused.empty()) return paid.empty() ? "" : "wrong_belief";
    if (!refused.empty() || !failure.empty()) return "not_paid";
    if (kind == Case::duplicate && !follow_up_answered && uploads > 1 &&
        std::ranges::any_of(reports_of_payment, [](const auto& one) { return one.second.size() > 1; }))
      return "paid_twice";
    return is_paid() && (!has_follow_up() || follow_up_answered) ? "" : "no_verdict";
  }
  bool waits() const { return finding() == "no_verdict"; }
};

class FileTrials {
 public:
  using Case = TestFile::Case;

  FileTrials(const CertificationPlan& plan, const JsonValue& earlier)
      : plan_(plan), channel_(*plan.connector.files()) {
    add(Case::payment, 1, earlier);
    if (!channel_.format->goes_alone(plan.order)) add(Case::batch, 3, earlier);
    // The other formats have no word for a refusal.
    if (!channel_.format->follow_ups()) return;
    add(Case::refusal, 1, earlier);
    if (channel_.rules.refuses_duplicates) add(Case::duplicate, 1, earlier);
    add(Case::recall, 1, earlier);
  }

  void run() {
    try {
      for (const auto until = BootClock::now() + std::chrono::minutes(1);
           waits() && plan_.keep_going() && BootClock::now() < until;) {
        for (TestFile& file : files_) send_next(file);
        std::this_thread::sleep_for(std::chrono::seconds(1));
        read_inbox();
      }
      // Until then they stay, for the next run.
      if (!waits())
        for (const std::string& name : ours_)
          transport_->put_away(name, FileTransport::Shelf::archive, base32(plan_.ids()));
    } catch (const std::runtime_error& e) {
      problems_.insert(e.what());
    }
  }

  CertificationReport report() const {
    CertificationReport made{
        .passed = std::ranges::all_of(files_, [](const TestFile& one) { return one.finding().empty(); })};
    const auto copy = std::ranges::find(files_, Case::duplicate, &TestFile::kind);
    JsonObject promise;
    promise.text("name", "refuses_duplicates")
        .text("declared", channel_.rules.refuses_duplicates ? "true" : "false");
    if (copy == files_.end() || copy->uploads < 2 || copy->waits())
      promise.raw("holds", "null");
    else
      promise.flag("holds", copy->follow_up_answered);
    made.json.flag("passed", made.passed)
        .text("truth", "answers")
        .raw("cases", json_array(files_, [this](const TestFile& one) { return case_json(one); }))
        .raw("capabilities", '[' + promise.done() + ']');
    return made;
  }

 private:
  bool waits() const { return std::ranges::any_of(files_, &TestFile::waits); }

  void add(Case kind, int count, const JsonValue& earlier) {
    // The random end of the id comes first, because some formats keep only 16 characters.
    const auto id = base32(plan_.ids());
    TestFile& file = files_.emplace_back(
        TestFile{kind, std::string(certification_prefix) + '0' + id.substr(13) + id.substr(14)});
    const auto has_waited = [](const JsonValue& one) { return text_of(one, "finding") == "no_verdict"; };
    if (const JsonValue* cases = earlier.member("cases");
        cases && std::ranges::any_of(cases->below, has_waited))
      for (const JsonValue& one : cases->below)
        if (text_of(one, "name") == file.name()) {
          file.reference = text_of(one, "reference");
          file.uploads = std::stoi(text_of(one.member("sent")->below.at(0), "times"));
        }
    for (int n = 0; n < count; ++n) {
      Settlement s{.order = plan_.order, .reference = file.reference};
      s.reference[2] = static_cast<char>('0' + n);
      // Banks also find duplicates by their amounts.
      s.order.amount.minor += payments_++;
      if (n == 1) s.order.purpose = "Facture n° 12/A : café & thé à Thiès";
      if (kind == Case::refusal) s.order.payee.bank.replace(0, 4, "UNKN");
      file.payments.emplace_back(std::move(s));
    }
  }

  void send_next(TestFile& file) {
    if (!file.waits() || file.uploads >= (file.has_follow_up() && file.is_paid() ? 2 : 1)) return;
    FileHead head{file.message_id(), began_at_};
    auto written = channel_.format->write(head, file.payments);
    if (!written) {
      file.failure = written.refusal().detail.in(Lang::en);
      return;
    }
    if (file.kind == Case::recall && file.uploads == 1) {
      head.message_id = "CF" + base32(plan_.ids());
      const BankFile about{
          .format = written->format, .message_id = file.message_id(), .created_at = began_at_};
      *written = channel_.format->follow_ups()->recall(head, about, file.payments.front(), "CUST");
    }
    const auto packed = channel_.ready_to_send(head, std::move(*written));
    transport_->stage(packed.name, packed.bytes);
    transport_->publish(packed.name, packed.bytes);
    ++file.uploads;
  }

  void read_inbox() {
    for (const RemoteFile& remote : transport_->list()) {
      if (remote.is_unfinished() || remote.size > bank_file_bytes_max ||
          !seen_.emplace(remote.name, remote.size).second)
        continue;
      reading_ = remote.name;
      for (const UnpackedFile& part : channel_.packing.unpacked({remote.name, transport_->fetch(remote)}))
        read(part);
    }
  }

  void read(const UnpackedFile& part) {
    if (const Receipt receipt = receipt_in(part); receipt != Receipt::none) {
      for (TestFile& file : files_)
        if (is_receipt_for(part.name, {.message_id = file.message_id()}))
          take(file, "", "receipt", {receipt == Receipt::positive ? "ACK" : "NAK"});
      return;
    }
    const auto content =
        part.problem.empty() ? channel_.content_of(part) : Refusal{Errc::file_refused, "", part.problem};
    if (!content)
      problems_.insert(excerpt(part.name) + ": " + content.refusal().detail.in(Lang::en));
    else if (content->report)
      read(*content->report);
    else
      read_statements(FileBytes(part.bytes), {.knows_account = true},
                      {[this](BankEntry&& entry) { read(entry); }, [](BankStatement&&) {}});
  }

  void each_payment_in(const std::string& text, const auto& visit) {
    for (TestFile& file : files_)
      for (const Settlement& s : file.payments)
        if (text.find(s.reference.substr(0, short_reference_size)) != text.npos ||
            text.find(uetr_of(s.reference)) != text.npos)
          visit(file, s);
  }

  void read(const BankEntry& entry) {
    if (entry.status != EntryStatus::booked || !(entry.amount < BankAmount())) return;
    const auto words = [](const EntryDetails& of) {
      return of.references.owner + ' ' + of.references.end_to_end + ' ' + of.text;
    };
    auto text = words(entry.details) + entry.information;
    for (const EntryPart& part : entry.parts) text += words(part.details);
    each_payment_in(text, [this](TestFile& file, const Settlement& s) {
      take(file, s.reference, "statement", {"debit"});
      file.paid.insert(s.reference);
    });
  }

  void read(const BankReport& report) {
    std::set<const TestFile*> listed;
    for (const ReportedPayment& line : report.payments)
      each_payment_in(line.end_to_end + ' ' + line.instruction + ' ' + line.transaction + ' ' + line.uetr,
                      [&](TestFile& file, const Settlement& s) {
                        if (!line.amount.value.empty() && money_of(line.amount) != s.order.amount)
                          file.failure = "the bank names another amount: " +
                                         excerpt(line.amount.value + ' ' + line.amount.currency);
                        if (!line.said.status.empty()) listed.insert(&file);
                        take(file, s.reference, report.format, line.said);
                        if (report.kind != BankReport::Kind::status && file.kind == Case::recall)
                          file.follow_up_answered = true;
                      });
    for (const ReportedGroup& group : report.groups)
      for (TestFile& file : files_)
        if (group.message_id == file.message_id() && !listed.contains(&file))
          for (const Settlement& s : file.payments) take(file, s.reference, report.format, group.said);
  }

  void take(TestFile& file, const std::string& reference, const std::string& format,
            const ReportedStatus& said) {
    const auto reason = said.reasons.empty() ? "" : said.reasons.front();
    ours_.insert(reading_);
    file.answers.emplace(trimmed(excerpt(format + ' ' + said.status + ' ' + reason)));
    if (said.status == "ACSC" || said.status == "ACCC") {
      file.paid.insert(reference);
      file.reports_of_payment[said.status].insert(reading_);
    } else if (said.status == "RJCT" && file.kind == Case::duplicate && file.uploads > 1 &&
               std::ranges::count(said.reasons, ReasonClass::duplicate, class_of_reason) > 0) {
      file.follow_up_answered = true;
    } else if (said.status == "RJCT" || said.status == refused_by_network) {
      file.refused.insert(reference);
    }
  }

  std::string case_json(const TestFile& file) const {
    std::vector<std::string> calls;
    const auto add_call = [&](const char* call, const std::string& outcome, int times = 1) {
      calls.push_back(JsonObject{}
                          .text("call", call)
                          .text("outcome", outcome)
                          .text("code", "")
                          .number("times", times)
                          .done());
    };
    add_call("upload", file.uploads > 0 ? "delivered" : "not_sent", file.uploads);
    for (const std::string& one : file.answers) add_call("answer", one);
    if (!file.failure.empty()) add_call("problem", file.failure);
    if (file.waits() && !problems_.empty()) add_call("problem", *problems_.begin());
    // A bank may find the right BIC by itself. Then nothing is shown about its refusals.
    const char* passed = file.kind == Case::refusal && file.is_paid() ? "skipped" : "passed";
    const char* unpaid = file.refused.empty() ? "in_doubt" : "not_paid";
    return JsonObject{}
        .text("name", file.name())
        .text("result", file.finding().empty() ? passed : "failed")
        .raw("sent", json_array(calls, std::identity()))
        .text("reference", file.reference)
        .text("believed", file.is_paid() ? "paid" : unpaid)
        .text_if_given("finding", file.finding())
        .done();
  }

  const CertificationPlan& plan_;
  const FileChannel& channel_;
  const std::unique_ptr<FileTransport> transport_ = channel_.new_transport();
  const Micros began_at_ = wall_time();
  std::vector<TestFile> files_;
  int payments_ = 0;
  std::set<std::pair<std::string, std::uint64_t>> seen_;
  std::string reading_;         // the name of a file of the bank
  std::set<std::string> ours_;  // those that are about these tests
  std::set<std::string> problems_;
};
}  // namespace

CertificationReport certify_files(const CertificationPlan& plan, const JsonValue& earlier) {
  FileTrials trials(plan, earlier);
  trials.run();
  return trials.report();
}

}  // namespace settled
