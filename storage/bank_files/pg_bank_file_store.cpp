#include "storage/bank_files/pg_bank_file_store.hpp"

#include "domain/reconciliation/open_items.hpp"
#include "storage/bank_files/pg_bank_file_rows.hpp"
#include "storage/pg/actor_session.hpp"
#include "storage/pg/pg_array.hpp"
#include "storage/pg/pg_parameters.hpp"
#include "telemetry/failpoint.hpp"

#include <fmt/format.h>

namespace settled {
namespace {

pqxx::binarystring texts_of(const auto& items, auto text) {
  PgArray values(PgArray::Of::text);
  for (const auto& item : items) values.text(std::invoke(text, item));
  return pqxx::binarystring(values.bytes());
}

pqxx::binarystring uuids_of(const auto& items, auto id) {
  PgArray values(PgArray::Of::uuid);
  for (const auto& item : items) values.uuid(std::invoke(id, item).uuid);
  return pqxx::binarystring(values.bytes());
}

const std::string& reference_of(const FiledPayment& one) { return one.settlement->reference; }
std::string_view status_of(const FiledPayment& one) { return to_string(one.status); }

/// A condition about the file `f`. It looks each settlement up by its id, whatever the planner believes.
std::string has_payment(const std::string& which) {
  return "exists (select from bank_file_payments p where p.file_id = f.id and (select " + which +
         " from settlement_transactions s where s.id = p.settlement_id) offset 0)";
}

/// Of the settlement `s`: a treasury account at the bank $3 pays it.
constexpr const char* paid_at_the_bank =
    "s.payout is not null and (select bank = any(spellings($3)) from accounts where id = s.credit_account)";

BankFileStore::Fit fit_from(const pqxx::row& row) {
  using enum BankFileStore::Fit;
  if (row["never"].as<bool>()) return never;
  if (row["not_yet"].as<bool>()) return not_yet;
  if (row["on_a_statement"].as<bool>()) return on_a_statement;
  return row["stopped"].size() > 0 ? stopped : ready;
}

class PgBankFileStore final : public BankFileStore {
 public:
  PgBankFileStore(DatabaseUrl database, std::string connector, std::shared_ptr<FileCipher> cipher)
      : db_(ActorSession::by_keys(std::move(database))),
        connector_(std::move(connector)),
        cipher_(std::move(cipher)) {}

  void speak_for(const std::string& bank, const std::vector<std::string>& connectors) override {
    bank_ = bank;
    connectors_ = connectors;
  }

  std::vector<FiledPayment> payments(const std::vector<std::string>& references) override {
    std::vector<std::string> whole;
    for (const std::string& one : references)
      if (one.size() >= reference_size || one.size() < short_reference_size)
        whole.push_back(one);
      else
        for (const auto& row : db_.run(
                 "select reference from bank_file_payments where reference > $1 and reference < $1 || '~'",
                 one))
          whole.emplace_back(row[0].c_str());
    return filed_payments_from(
        db_.run(select_filed_payments() +
                    "where p.reference = any($1::text[]) and (s.connector = any($2::text[]) or " +
                    paid_at_the_bank + ')',
                texts_of(whole, std::identity()), names(), bank_));
  }

  // A UETR is a hash of the reference, and hardly any bank names nothing else.
  std::vector<FiledPayment> payments_with_uetr(const std::set<std::string>& uetrs) override {
    std::vector<std::string> references;
    for (const auto& row : db_.run(R"(
           select p.reference from bank_files f join bank_file_payments p on p.file_id = f.id
           where f.id > first_id_at(now() - interval '400 days') and not f.incoming and (f.payments = 1 or f.format like 'MT%'))"))
      if (uetrs.contains(uetr_of(row[0].c_str()))) references.emplace_back(row[0].c_str());
    return payments(references);
  }

  std::vector<FiledPayment> payments_recalled_by(BankFileId id) override {
    return filed_payments_from(db_.run(select_filed_payments() +
                                           "where p.file_id = (select about from bank_file_links where "
                                           "file_id = $1 limit 1) and p.recall_file = $1",
                                       to_string(id.uuid)));
  }

  bool is_archived(const std::string& reference) override {
    return !db_.run(
                   "select from bank_file_payments p where reference = $1 and not exists "
                   "(select from settlement_transactions where id = p.settlement_id)",
                   reference)
                .empty();
  }

  void note_unknown(const std::vector<std::string>& references) override {
    db_.transact([&](pqxx::work& tx) {
      tx.exec_params0(
          "insert into unknown_references select left(one, 16) from unnest($1::text[]) one where one ~ "
          "'^ST[0-9A-Z]{14,26}$' on conflict do nothing",
          texts_of(references, std::identity()));
    });
  }
  std::vector<FiledPayment> payments_of(BankFileId id) override {
    return filed_payments_from(db_.run(select_filed_payments() + "where p.file_id = $1", to_string(id.uuid)));
  }
  BankFile file(BankFileId id) override {
    return bank_files_from(db_.run(select_bank_files + "where id = $1", to_string(id.uuid))).at(0);
  }

  std::optional<BankFile> file_with_message(const std::string& message_id) override {
    const auto found = bank_files_from(db_.run(
        select_bank_files + "where not incoming and message_id = $1 and (connector = any($2::text[]) or " +
            has_payment(paid_at_the_bank) + ')',
        message_id, names(), bank_));
    return found.empty() ? std::nullopt : std::optional(found.front());
  }

  std::string bytes_of(const BankFile& ours) override {
    std::string bytes;
    db_.transact([&](pqxx::work& tx) { bytes = bytes_of_bank_file(tx, ours, *cipher_).value(); });
    return bytes;
  }

  std::vector<Fitness> fit_for_a_file(std::span<const SettlementPtr> wanted) override {
    constexpr const char* facts = R"(
      select s.finalized_at is not null
               or exists (select from bank_file_payments p where p.reference = s.reference offset 0) as never,
             s.status <> 'CONFIRMING' or s.accepted_at is null as not_yet,
             exists (select from unknown_references u where u.reference = left(s.reference, 16) offset 0) as on_a_statement,
             s.stopped
      from unnest($1::uuid[]) with ordinality t(id, place),
           lateral (select * from settlement_transactions where id = t.id offset 0) s order by place)";
    std::vector<Fitness> fit;
    for (const auto& row : db_.run(facts, uuids_of(wanted, &Settlement::id)))
      fit.push_back({fit_from(row), stop_from(row["stopped"].c_str()).value()});
    ensure(fit.size() == wanted.size(), "a payment that was sent is recorded");
    return fit;
  }

  void add(const NewFile& written) override {
    db_.transact([&](pqxx::work& tx) {
      const auto id = to_string(insert(tx, written.file, written.bytes).uuid);
      if (written.about)
        tx.exec_params0("insert into bank_file_links values ($1, $2)", to_string(written.about.uuid), id);
      if (written.recall)
        tx.exec_params0(
            "update bank_file_payments set recall_action = $2, recall_file = $3, recall_answer = '', "
            "recall_code = '' where reference = $1",
            written.recall->reference, to_string(written.recall->action.uuid), id);
      else if (written.about)
        tx.exec_params0("update bank_files set asked_at = " + time_param(2) + " where id = $1",
                        to_string(written.about.uuid), written.file.created_at);
      else
        tx.exec_params0(
            "insert into bank_file_payments(reference, settlement_id, file_id, status) select "
            "unnest($1::text[]), unnest($2::uuid[]), $3, 'filed'",
            texts_of(written.payments, &Settlement::reference), uuids_of(written.payments, &Settlement::id),
            id);
      failpoint("in_file_commit");
    });
  }

  void bar(const std::vector<FiledPayment>& barred) override {
    db_.transact([&](pqxx::work& tx) {
      tx.exec_params0(
          "insert into bank_file_payments(reference, settlement_id, status, code, words) select * from "
          "unnest($1::text[], $2::uuid[], $3::text[], $4::text[], $5::text[]) on conflict do nothing",
          texts_of(barred, reference_of),
          uuids_of(barred, [](const FiledPayment& one) { return one.settlement->id; }),
          texts_of(barred, status_of), texts_of(barred, &FiledPayment::code),
          texts_of(barred, &FiledPayment::words));
    });
  }

  std::vector<BankFile> undelivered() override {
    return bank_files_from(
        db_.run(select_bank_files +
                    "where connector = $1 and state in ('written','in_doubt') and (state = "
                    "'written' or payments = 0 or message_id in (select unnest(sent) from netting_runs where "
                    "state <> 'ended') or " +
                    has_payment("s.finalized_at is null") + ") order by id",
                connector_));
  }

  bool has_ended_payment(BankFileId id) override {
    return !db_.run("select from bank_files f where id = $1 and " +
                        has_payment("s.finalized_at is not null or s.stopped <> ''"),
                    to_string(id.uuid))
                .empty();
  }

  void change(const BankFile& before, const BankFile& after,
              const std::vector<FiledPayment>& changed) override {
    db_.transact([&](pqxx::work& tx) {
      update(tx, before, after);
      update(tx, changed);
    });
  }

  void dissolve(const BankFile& unsent) override {
    BankFile after = unsent;
    after.state = FileState::withdrawn;
    db_.transact([&](pqxx::work& tx) {
      update(tx, unsent, after);
      tx.exec_params0("delete from bank_file_payments where file_id = $1", to_string(unsent.id.uuid));
    });
  }

  // A file is looked at once in each period, and never again when it has no open payment.
  std::vector<BankFile> unanswered(Micros before) override {
    const auto due =
        "connector = $1 and asked_at < " + time_param(2) + " and state in ('in_doubt','delivered') ";
    pqxx::result rows;
    db_.transact([&](pqxx::work& tx) {
      tx.exec_params0(
          "update bank_files f set asked_at = null where id in (select id from bank_files where " + due +
              "order by asked_at limit 100) and not " +
              has_payment("s.finalized_at is null and p.status in ('filed','accepted','doubted')"),
          connector_, before);
      rows = tx.exec_params(select_bank_files + "where " + due + "order by asked_at limit 100", connector_,
                            before);
    });
    return bank_files_from(rows);
  }

  std::vector<Recall> recalls() override {
    std::vector<Recall> due;
    for (const auto& row : db_.run(fmt::format(R"(
           select a.id, p.reference, a.verdict
           from (select distinct on (settlement_id) * from operator_actions
                 where kind = 'recall' and state = 'approved' and approved_at > now() - interval '30 days'
                 order by settlement_id, approved_at desc) a,
                lateral (select reference from settlement_transactions s
                         where id = a.settlement_id and (connector = $1 or connector <> all($2::text[]) and {}) offset 0) s,
                lateral (select * from bank_file_payments where reference = s.reference offset 0) p
           where p.recall_action is distinct from a.id
             and (select state in ('in_doubt','delivered') from bank_files where id = p.file_id))",
                                               paid_at_the_bank),
                                   connector_, names(), bank_))
      due.push_back({{uuid_in(row[0])}, row[1].c_str(), row[2].c_str()});
    return due;
  }

  std::vector<std::string> due_instructions() override {
    std::vector<std::string> due;
    for (const auto& row : db_.run(R"(
           select message from netting_runs, unnest(sent) message where state <> 'ended' and connector = $1
             and not exists (select from bank_files where not incoming and message_id = message and state <> 'withdrawn'))",
                                   connector_))
      due.emplace_back(row[0].c_str());
    return due;
  }

  BankFileId receive(const BankFile& theirs, const std::string& bytes, const std::vector<BankFileId>& about,
                     const std::vector<FiledPayment>& changed) override {
    BankFileId id;
    db_.transact([&](pqxx::work& tx) {
      id = insert(tx, theirs, bytes);
      update(tx, changed);
      if (about.empty()) return;
      const auto ours = uuids_of(about, std::identity());
      tx.exec_params0("insert into bank_file_links select unnest($1::uuid[]), $2 on conflict do nothing",
                      ours, to_string(id.uuid));
      tx.exec_params0(
          "update bank_files set state = 'delivered', delivered_at = now() where id = any($1::uuid[]) and "
          "state in ('written','in_doubt')",
          ours);
    });
    return id;
  }

 private:
  static constexpr std::size_t reference_size = 28;

  pqxx::binarystring names() const { return texts_of(connectors_, std::identity()); }

  BankFileId insert(pqxx::work& tx, const BankFile& f, const std::string& bytes) const {
    const FileBytes stored =
        bytes.empty() ? FileBytes(bytes) : cipher_->stored_form(FileBytes(bytes), hash_of(f));
    const auto row = tx.exec_params1(R"(
      insert into bank_files(id, connector, incoming, format, name, message_id, state, sha256, size, payments, uploads, address,
                             problem, statement, content, created_at, asked_at)
      values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, 0, '', $11, $12, nullif($13::bytea, ''), )" +
                                         time_param(14) + ", " + time_param(15) + R"()
      on conflict (connector, sha256) where incoming do update
        set (format, message_id, state, problem, statement)
          = (excluded.format, excluded.message_id, excluded.state, excluded.problem, excluded.statement)
      returning id)",
                                     to_string(f.id.uuid), f.connector, f.incoming, f.format, f.name,
                                     f.message_id, std::string(to_string(f.state)), f.sha256, f.size,
                                     f.payments, stored_problem(f.problem), or_null(f.statement),
                                     pqxx::binarystring(stored.read(0, stored.size())), f.created_at,
                                     f.payments > 0 ? f.created_at : 0);
    return {uuid_in(row[0])};
  }

  static void update(pqxx::work& tx, const BankFile& before, const BankFile& after) {
    const auto changed = tx.exec_params(
        "update bank_files set state = $4, uploads = $5, address = $6, problem = $7, delivered_at = " +
            time_param(8) + " where id = $1 and state = $2 and uploads = $3",
        to_string(before.id.uuid), std::string(to_string(before.state)), before.uploads,
        std::string(to_string(after.state)), after.uploads, after.address, stored_problem(after.problem),
        after.delivered_at);
    ensure(changed.affected_rows() == 1, "a file is in the state that its courier believes");
  }

  static void update(pqxx::work& tx, const std::vector<FiledPayment>& all) {
    if (all.empty()) return;
    tx.exec_params0(R"(
      update bank_file_payments p
      set (status, code, words, bank_reference, recall_answer, recall_code) = (t.status, t.code, t.words, t.at_bank, t.answer, t.why)
      from unnest($1::text[], $2::text[], $3::text[], $4::text[], $5::text[], $6::text[], $7::text[])
           t(reference, status, code, words, at_bank, answer, why)
      where p.reference = t.reference)",
                    texts_of(all, reference_of), texts_of(all, status_of), texts_of(all, &FiledPayment::code),
                    texts_of(all, &FiledPayment::words), texts_of(all, &FiledPayment::bank_reference),
                    texts_of(all, &FiledPayment::recall_answer), texts_of(all, &FiledPayment::recall_code));
  }

  ActorSession db_;
  const std::string connector_;
  std::string bank_;
  std::vector<std::string> connectors_{connector_};  // of that bank
  const std::shared_ptr<FileCipher> cipher_;
};

}  // namespace

std::unique_ptr<BankFileStore> pg_bank_file_store(DatabaseUrl database, std::string connector,
                                                  std::shared_ptr<FileCipher> cipher) {
  return std::make_unique<PgBankFileStore>(std::move(database), std::move(connector), std::move(cipher));
}
}  // namespace settled
