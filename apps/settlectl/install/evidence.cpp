// settlectl evidence: exports a payment or a period from the database, and checks such a file without any
// server.
#include "apps/settlectl/command_line.hpp"
#include "apps/settlectl/input_file.hpp"
#include "apps/settlectl/install/local_installation.hpp"
#include "apps/settlectl/terminal.hpp"
#include "security/evidence/evidence_check.hpp"
#include "security/pgp_recipient.hpp"
#include "security/secret.hpp"
#include "storage/history/pg_evidence.hpp"
#include "storage/history/pg_partitions.hpp"
#include "storage/history/pg_seal_guard.hpp"
#include "text/catalogue/ctl.hpp"
#include "text/catalogue/history.hpp"
#include "text/catalogue/house/books.hpp"
#include "text/encoding/hex.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>
#include <pqxx/except>

#include <cstring>
#include <filesystem>
#include <fstream>
#include <sys/stat.h>

namespace settled::ctl {
namespace {
struct EvidenceFlags {
  std::string id, from, to, file, key, database_url, reason;
};

SealKey own_seal_key(const Context& context) {
  const auto local = local_config(context).value_or(LoadedConfig{});
  if (!local.problems.empty()) throw Stop(exit_config, local.problems.front());
  const auto secret = secret_key_of(context, local.config);
  if (secret.empty()) throw Stop(exit_config, say_history("no_seal_key", context.data_dir));
  return SealKey(secret, local.config.history.former_keys);
}

void feed(EvidenceCheck& check, const FileBytes& file) {
  for (std::size_t at = 0; at < file.size(); at += FileBytes::piece) check.add(file.read(at));
}

bool is_encrypted(const ListedFile& part) {
  return part.content == "details" && part.name.ends_with(PgpRecipient::suffix);
}

/// Adds the files of one content to what was found in their manifest. False: none of them is there.
bool check_parts(const std::filesystem::path& folder, std::string_view content, CheckedEvidence& manifest) {
  auto parts = manifest.files;
  std::erase_if(parts, [&](const ListedFile& part) { return part.content != content; });
  const auto there = [&](const ListedFile& part) { return std::filesystem::exists(folder / part.name); };
  if (content == "details" && std::ranges::none_of(parts, there)) return false;
  EvidenceCheck check;
  for (const ListedFile& part : parts) {
    const auto bytes = there(part) ? open_input(folder / part.name) : FileBytes();
    if (hex_of(sha256_of_file(bytes)) != part.sha256)
      throw SecurityError(say_history("part_changed", part.name));
    if (!is_encrypted(part)) feed(check, bytes);
  }
  if (std::ranges::any_of(parts, is_encrypted)) return true;
  const auto found = check.finish();
  manifest.seals += found.seals;
  manifest.sealed_records += found.sealed_records;
  manifest.rows += found.rows;
  manifest.last_sealed_at = std::max(manifest.last_sealed_at, found.last_sealed_at);
  return true;
}

void print_as_json(const nlohmann::json& value) {
  std::puts(value.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace).c_str());
}

int check_evidence(const Context& context, const std::string& file, const std::string& key) try {
  EvidenceCheck check;
  feed(check, open_input(file, SIZE_MAX));
  auto found = check.finish();
  if (key != found.public_key) throw SecurityError(say_history("evidence_of_other_key", found.public_key));
  const auto folder = std::filesystem::path(file).parent_path();
  const bool whole =
      found.files.empty() || (check_parts(folder, "ledger", found) && check_parts(folder, "details", found));
  if (context.json) {
    print_as_json({{"ok", true},
                   {"file", file},
                   {"about", found.about},
                   {"made_at", found.made_at},
                   {"key", found.public_key},
                   {"key_checked", true},
                   {"seals", found.seals},
                   {"sealed_records", found.sealed_records},
                   {"rows", found.rows},
                   {"details_missing", !whole}});
    return exit_ok;
  }
  print(say_history("evidence_intact", file, found.about, found.made_at), Colour::green);
  if (found.seals > 0)
    print(say_history("evidence_sealed", grouped(found.sealed_records), grouped(found.seals),
                      found.last_sealed_at));
  print(say_history("evidence_rows", grouped(found.rows)));
  for (const auto& [currency, state, owed, held] : found.covers)
    print(say_books("ctl_proof_says", currency, Text(phrase_in(books_catalogue, "cover_is_" + state), {}),
                    grouped(owed), grouped(held)),
          state == "covered" ? Colour::plain : Colour::red);
  if (!whole) print(say_history("details_missing"), Colour::yellow);
  if (whole && std::ranges::any_of(found.files, is_encrypted)) print(say_history("details_encrypted"));
  print(say_history("evidence_signed_by", found.public_key));
  return exit_ok;
} catch (const SecurityError& wrong) {
  if (context.json) print_as_json({{"ok", false}, {"file", file}, {"fault", in_own(wrong.text)}});
  throw Stop(exit_failed, say_history("evidence_refused", file, wrong.text));
}

using EvidenceLines = std::function<void(const EvidenceSource&, EvidenceWriter&)>;

EvidenceLines lines_of_payment(const std::string& text) {
  const auto payout = PayoutId::from(text);
  const auto id = payout ? SettlementId{payout->uuid} : SettlementId::from(text);
  if (!id) throw Stop(exit_usage, say_history("evidence_of_what"));
  return [text, uuid = id->uuid](const EvidenceSource& source, EvidenceWriter& out) {
    if (!write_payment_evidence(source, uuid, out)) throw Stop(exit_data, say_ctl("ctl_nothing_found", text));
  };
}

EvidenceLines lines_of_period(const EvidenceFlags& o) {
  const bool to_a_day = o.to.size() == std::string_view("2026-12-31").size();
  const Micros from = time_from(o.from).value_or(0),
               to = time_from(o.to).value_or(0) + (to_a_day ? micros(std::chrono::days(1)) : 0);
  if (from <= 0 || from >= to) throw Stop(exit_usage, say_history("evidence_of_what"));
  return [=](const EvidenceSource& source, EvidenceWriter& out) {
    write_period_evidence(source, from, to, out);
  };
}

/// Leaves no file if it fails.
void write_evidence(const std::string& path, const SealKey& key, const std::string& about,
                    const std::function<void(EvidenceWriter&)>& lines) {
  ::umask(S_IRWXG | S_IRWXO);
  const std::unique_ptr<std::FILE, int (*)(std::FILE*)> file(std::fopen(path.c_str(), "wbxe"), std::fclose);
  const auto unwritten = [&] {
    return Stop(exit_cannot_write,
                say_history("evidence_unwritten", path, std::generic_category().message(errno)));
  };
  if (!file) throw unwritten();
  try {
    using Form = EvidenceWriter::Form;
    EvidenceWriter out(key, about, wall_time(), path.ends_with(".zst") ? Form::zstd : Form::text,
                       [&](std::string_view bytes) {
                         if (std::fwrite(bytes.data(), 1, bytes.size(), file.get()) != bytes.size() ||
                             std::fflush(file.get()) != 0)
                           throw unwritten();
                       });
    lines(out);
    out.finish();
  } catch (...) {
    std::filesystem::remove(path);
    throw;
  }
}

int export_evidence(const Context& context, const EvidenceFlags& o, const std::string& url) {
  const auto lines = o.id.empty() ? lines_of_period(o) : lines_of_payment(o.id);
  const auto key = own_seal_key(context);
  auto anchor = o.database_url.empty() ? SealAnchor::in(context.data_dir) : SealAnchor();
  anchor.keys = key.trusted();
  const auto about = o.id.empty() ? o.from + ".." + o.to : o.id;
  const auto file = o.file.empty() ? about + (o.id.empty() ? ".evidence.zst" : ".evidence") : o.file;
  write_evidence(file, key, about, [&](EvidenceWriter& out) { lines({url, anchor}, out); });
  return check_evidence(context, file, key.public_key());
}

int accept_seals(const Context& context, const EvidenceFlags& o, const std::string& url) {
  reseal(url, own_seal_key(context), SealAnchor::in(context.data_dir), o.reason);
  if (context.json)
    print_as_json({{"resealed", true}});
  else
    print(say_history("resealed"));
  return exit_ok;
}

int at_database(const Context& context, const EvidenceFlags& o, decltype(export_evidence) run) try {
  const auto url = o.database_url.empty() ? database_url_of(context) : o.database_url;
  if (url.empty()) throw Stop(exit_away, say_ctl("ctl_no_database", context.data_dir));
  return run(context, o, url);
} catch (const SecurityError& wrong) {
  throw Stop(exit_failed, say_history("no_evidence_meanwhile", wrong.text));
} catch (const InArchive&) {
  throw Stop(exit_data, say_history("evidence_in_archive"));
} catch (const WrongDatabaseUrl& e) {
  throw Stop(exit_config, e.what());
} catch (const pqxx::failure& e) {
  throw Stop(exit_away, say_ctl("ctl_database_away", e.what()));
}

int print_seal_key(const Context& context) {
  const auto key = own_seal_key(context).public_key();
  if (context.json)
    print_as_json({{"key", key}});
  else
    print(verbatim(key));
  return exit_ok;
}
}  // namespace

void add_evidence(CLI::App& app, Line& line) {
  const auto o = std::make_shared<EvidenceFlags>();
  const std::string checking = "  settlectl evidence check FILE --key KEY\n";
  auto* evidence = app.get_subcommand("evidence");
  auto* out = command(app, "evidence export", "Export a payment or a period for an auditor",
                      "  settlectl evidence export set_01j9…\n  settlectl evidence export --from 2026-11-01 "
                      "--to 2026-11-30\n");
  auto* id = out->add_option("ID", o->id, "The id of a settlement, payment, transfer or payout");
  out->add_option("--from", o->from, "The first day or moment, in UTC")->excludes(id);
  out->add_option("--to", o->to, "The last day, or a moment")->excludes(id);
  out->add_option("--out", o->file, "A new file. If its name ends in .zst, it is compressed");

  auto* check =
      command(*evidence, "check",
              "Check evidence, or the manifest of an archive with its files. Needs no server", checking);
  check->add_option("FILE", o->file, "The exported evidence, or the manifest of an archive")
      ->required()
      ->check(CLI::ExistingFile);
  check->add_option("--key", o->key, "The public key that must have signed it, as evidence key prints it")
      ->required();
  auto* key = command(*evidence, "key", "Print the public key that signs seals and evidence",
                      "  settlectl evidence key\n");
  auto* again = command(*evidence, "reseal", "Accept a history whose seals were replaced. Needs SECRET_KEY",
                        "  settlectl evidence reseal --reason 'rows corrected, see report 12'\n");
  again->add_option("--reason", o->reason, "Why. It is kept with the former seal, in the table reseals")
      ->required();
  for (auto* c : {out, again})
    c->add_option("--database-url", o->database_url, "The database (default: the one in endpoint.json)");
  evidence->callback([=, &line] {
    if (evidence->got_subcommand("cover")) return;
    line.run = [=, &line] {
      if (check->parsed()) return check_evidence(line.context, o->file, o->key);
      if (key->parsed()) return print_seal_key(line.context);
      return at_database(line.context, *o, again->parsed() ? accept_seals : export_evidence);
    };
  });
}
}  // namespace settled::ctl
