#include "actors/statements/statement_import.hpp"

#include "domain/bank.hpp"
#include "domain/statements/account_number.hpp"
#include "formats/statements/statement_file.hpp"
#include "text/catalogue/banks/reconciliation.hpp"
#include "text/catalogue/banks/statements.hpp"
#include "text/catalogue/decisions.hpp"
#include "text/catalogue/general.hpp"
#include "text/catalogue/history.hpp"
#include "text/encoding/utf8.hpp"

#include <algorithm>

namespace settled {
namespace {
/// Ends the reading of a file.
struct FileRefused : std::exception {
  explicit FileRefused(Refusal refusal) : why(std::move(refusal)) {}
  Refusal why;
};

/// A sheet may name no currency. Then only its account shows how many decimals an amount may have.
class FractionWatch {
 public:
  void take(const BankEntry& entry) {
    for (; entry.currency.empty() && !entry.amount.fits(decimals_); ++decimals_)
      finest_ = {entry.amount, entry.line};
  }
  /// Adds an error to the statement whose entries were taken, if one has too many decimals.
  void check(BankStatement& statement, Currency currency) {
    if (std::exchange(decimals_, 0) > currency.exponent())
      statement.add({StatementProblem::Severity::error, finest_.second, "",
                     say_statement("entry_decimals", finest_.first.text(), currency.code())});
  }

 private:
  int decimals_ = 0;
  std::pair<BankAmount, std::size_t> finest_;  // with its line
};

class Import {
 public:
  Import(const ReconcilerSettings& settings, StatementStore& store)
      : settings_(settings),
        store_(store),
        ours_(store.our_accounts()),
        archived_day_(store.last_archived_day()) {}

  /// Null for none.
  const Account* account(AccountId id) const {
    if (!id) return nullptr;
    const auto at =
        std::find_if(ours_.begin(), ours_.end(), [id](const Account& one) { return one.id == id; });
    if (at == ours_.end())
      throw FileRefused({Errc::unknown_account, "account", say_reconciliation("not_our_account", id.text()),
                         say_reconciliation("nostro_or_treasury")});
    return &*at;
  }

  NamedSource source_of(const Account* account) const {
    if (!account)
      throw FileRefused(
          {Errc::missing_field, "account", say("field_missing"), say_reconciliation("name_the_account")});
    auto found = settings_.source_for(account->bank);
    if (!found.source)
      throw FileRefused({Errc::no_rail, "account",
                         say_reconciliation("no_statement_source", account->id.text()),
                         say_reconciliation("again_or_file")});
    return found;
  }

  static FileBytes answer_of_bank(Result<std::string> answer) {
    if (!answer) throw FileRefused(std::move(answer.refusal()));
    return FileBytes(std::move(*answer));
  }

  /// `readable` is the content, or what the bank has made of it.
  StatementImported run(const ImportStatement& request, const std::string& fetched_from,
                        const std::function<FileBytes()>& readable) {
    ImportedFile file{
        .id = {settings_.ids()},
        .name = request.file_name,
        .hash = settings_.digest(request.content),
        .size = static_cast<std::int64_t>(request.content.size()),
        .fetched_from = fetched_from,
        .imported_by = request.caller.client.empty() ? std::string(runtime_client) : request.caller.client,
        .imported_at = settings_.clock()};
    auto known = store_.file_with(file.hash, !fetched_from.empty());
    if (known && !is_read_otherwise(*known, request)) return {.file = std::move(*known), .duplicate = true};
    if (auto refusal = known ? ends_breaks_alone(settings_, store_, known->id) : std::nullopt)
      throw FileRefused(about_field("file", std::move(*refusal)));
    const FileBytes content = readable();
    auto writer = store_.begin_file(file.id);
    if (auto stays = known ? writer->replace(known->id) : std::nullopt)
      throw FileRefused({stays->code, "file", say_reconciliation("read_otherwise", known->id.text()),
                         std::move(stays->allowed)});
    const bool has_sound_statement = read(content, request, *writer, file);
    if (file.errors > 0 && (!has_sound_statement || !fetched_from.empty()))
      file.standing = FileStanding::faulty;
    else if (!fetched_from.empty())
      file.standing = FileStanding::evidence;
    const auto stored = settings_.stored_form(request.content, file.hash);
    keep_object(file, stored);
    writer->commit(file, stored);
    writer.reset();
    return {.file = store_.file(file.id).value(), .replaces = known ? known->id : StatementFileId{}};
  }

 private:
  /// A mapping that has changed since does not make evidence come again as something new.
  bool is_read_otherwise(const ImportedFile& known, const ImportStatement& request) const {
    if (known.reading.columns.empty()) return false;
    const auto is_elsewhere = [&](const ImportedStatement& one) {
      return request.account && one.statement.account.empty() && one.account != request.account;
    };
    const bool only_said = known.standing == FileStanding::evidence && request.mapping.empty();
    const auto saved =
        only_said ? std::vector<SheetMapping>() : choices_for(request, account(request.account)).saved;
    const auto its_own = std::ranges::find_if(saved, [&](const SheetMapping& one) {
      return one.titles.empty() || one.titles == known.reading.mapping.titles;
    });
    return std::ranges::any_of(known.statements, is_elsewhere) ||
           contradicts(its_own == saved.end() ? request.choices : overlaid(*its_own, request.choices),
                       known.reading);
  }

  StatementChoices choices_for(const ImportStatement& request, const Account* named) const {
    const Records records = settings_.records();
    const auto mappings = [&](std::string_view name) {
      return statement_mappings(records, name, settings_.clock());
    };
    auto saved = !request.mapping.empty() ? mappings(request.mapping)
                                          : mappings(named ? named->bank : request.of_bank);
    if (saved.empty() && !request.mapping.empty())
      throw FileRefused(
          {Errc::not_found, "mapping",
           say_decision("no_such_record", statement_mapping_type.name, excerpt(request.mapping)),
           say_decision("name_of_record", statement_mapping_type.name)});
    if (saved.empty() && named) saved = mappings(other_spelling(named->bank));
    return {.sheet = request.choices,
            .currency = named ? std::string(named->currency.code()) : "",
            .knows_account = named != nullptr,
            .knows_currency = true,
            .saved = std::move(saved),
            .must_use_saved = !request.mapping.empty()};
  }

  /// Returns true if one of its statements has no errors.
  bool read(const FileBytes& content, const ImportStatement& request, StatementWriter& writer,
            ImportedFile& file) {
    const Account* named = account(request.account);
    auto candidates = ours_;
    std::erase_if(candidates, [&](const Account& one) {
      return !request.of_bank.empty() && !one_bank(one.bank, request.of_bank);
    });
    FractionWatch fractions;
    const auto take_entry = [&](const BankEntry& entry) {
      if (!settings_.keep_going()) throw std::runtime_error("settled stops");
      // Its entry is gone, so it would look like money that our books lack.
      if (const auto day = std::max(entry.booking_date, entry.value_date);
          !day.empty() && day <= archived_day_)
        throw FileRefused({Errc::archived, "", say_history("statement_of_archived", day),
                           say_history("days_after", archived_day_)});
      fractions.take(entry);
      writer.add(entry);
    };
    std::optional<Refusal> no_account;
    bool has_sound_statement = false;
    const auto take_statement = [&](BankStatement&& statement) {
      // The reader's own refusal says more about a file that is cut.
      if (no_account) throw FileRefused(*no_account);
      auto found = account_of(statement, candidates, named);
      if (!found) {
        no_account = std::move(found.refusal());
        return;
      }
      fractions.check(statement, (*found)->currency);
      file.errors += static_cast<std::int64_t>(statement.errors);
      has_sound_statement = has_sound_statement || statement.errors == 0;
      writer.add(statement, **found);
    };
    auto result = read_statements(content, choices_for(request, named), {take_entry, take_statement});
    if (result.refusal) throw FileRefused(std::move(*result.refusal));
    if (no_account) throw FileRefused(std::move(*no_account));
    file.reading = std::move(result.reading);
    return has_sound_statement;
  }

  /// Last, because an object cannot be taken back.
  void keep_object(ImportedFile& file, const FileBytes& content) const {
    if (!settings_.objects) return;
    try {
      auto object = settings_.objects->put(settings_.digest(content), content);
      file.object = std::move(object.address);
      file.object_version = std::move(object.version);
    } catch (const std::runtime_error& e) {
      throw FileRefused({Errc::peer_unavailable, "", say_reconciliation("object_not_kept", e.what()),
                         say_reconciliation("look_at_s3")});
    }
  }

  const ReconcilerSettings& settings_;
  StatementStore& store_;
  const std::vector<Account> ours_;
  const std::string archived_day_;
};
}  // namespace

std::optional<Refusal> ends_breaks_alone(const ReconcilerSettings& settings, StatementStore& store,
                                         StatementFileId file) {
  if (!settings.two_people_end_breaks || !store.has_open_breaks(file)) return std::nullopt;
  return Refusal{Errc::illegal_transition, "path:id", say_reconciliation("file_has_breaks", file.text()),
                 say_reconciliation("two_take_it_back", file.text())};
}

StatementImported import_statement(const ReconcilerSettings& settings, StatementStore& store,
                                   const ImportStatement& request) try {
  Import import(settings, store);
  return import.run(request, request.fetched_from, [&] {
    if (!request.read_by_bank) return request.content;
    constexpr std::size_t bytes_max = 16U << 20U;
    const auto bank = import.source_of(import.account(request.account));
    if (request.content.size() > bytes_max)
      throw FileRefused(
          {Errc::body_too_large, "file", say_reconciliation("too_large_for_bank", bytes_max >> 20U)});
    return Import::answer_of_bank(bank.source->read_for_us(request.content.read(0, bytes_max)));
  });
} catch (FileRefused& refused) {
  return {.refusal = std::move(refused.why)};
}

StatementImported fetch_statement(const ReconcilerSettings& settings, StatementStore& store,
                                  const FetchStatement& request) try {
  Import import(settings, store);
  const Account* account = import.account(request.account);
  const auto bank = import.source_of(account);
  if (account->external_id.empty() && bank.source->needs_account_number())
    throw FileRefused({Errc::missing_field, "account",
                       say_reconciliation("no_external_id", account->id.text()),
                       say_reconciliation("set_external_id")});
  const ImportStatement fetched{
      .caller = request.caller,
      .content = Import::answer_of_bank(bank.source->statement_of(*account, request.day)),
      .file_name = (account->external_id.empty() ? account->bank : account->external_id) + ' ' + request.day,
      .account = account->id};
  return import.run(fetched, bank.connector, [&] { return fetched.content; });
} catch (FileRefused& refused) {
  return {.refusal = std::move(refused.why)};
}
}  // namespace settled
