// What operators can set of each bank that takes files.
#include "connectors/bank_files/file_types.hpp"
#include "connectors/bank_files/poll_schedule.hpp"
#include "connectors/bank_url.hpp"
#include "connectors/payout_settings.hpp"
#include "domain/bank.hpp"
#include "domain/beneficiaries/bank_directory.hpp"
#include "text/encoding/plain_text.hpp"

#include <set>

namespace settled {
namespace {

std::vector<Setting<TransportSettings>> transport_settings() {
  using T = TransportSettings;
  auto url = setting::text<T>("url", &T::url, "sftp://HOST:PORT/FOLDER, or https://…");
  url.show = [](const T& t) { return shown_bank_url(t.url); };
  const auto folder = [](const char* name, std::string T::*at) {
    return setting::text<T>(name, at, "a folder below `url`");
  };
  return {
      std::move(url).needed().means("where the bank's folders are"),
      folder("outbox", &T::outbox).means("the bank takes our files from here"),
      folder("inbox", &T::inbox).means("it puts its reports and statements here"),
      folder("archive", &T::archive).means("we move what we have recorded here"),
      folder("quarantine", &T::quarantine).means("and what we cannot use here"),
      setting::text<T>("user", &T::user, "a login").means("ours, for SFTP"),
      setting::text<T>("host_key", &T::host_key, "such as \"ssh-ed25519 AAAA…\"")
          .means("the bank's public key, for SFTP. No other host is spoken to"),
      setting::secret<T>("ssh_key", &T::ssh_key).means("our private key, for SFTP"),
      setting::secret<T>("password", &T::password).means("for SFTP, in place of the key or after it"),
      setting::on_off<T>("ignores_hidden_names", &T::ignores_hidden_names)
          .means(
              "for SFTP: the bank promises to leave .NAME.part alone. Only then an upload that was cut off "
              "is made again"),
      setting::on_off<T>("upload_under_final_name", &T::upload_under_final_name)
          .means("for SFTP: no hidden name and no rename, for a bank that takes a file when it is closed"),
      setting::secret<T>("bearer_token", &T::bearer_token).means("for HTTPS; empty: none"),
  };
}

std::vector<Setting<AccountHolder>> holder_settings() {
  using H = AccountHolder;
  return {
      setting::text<H>("holder_name", &H::name, "1–66 characters")
          .needed()
          .means("the institution, as the bank knows it"),
      setting::text<H>("holder_street", &H::street, "up to 33 characters")
          .means("its street, if the bank demands it"),
      setting::text<H>("holder_town", &H::town, "1–30 characters").needed().means("its town"),
      setting::text<H>("holder_country", &H::country, "two capital letters").needed().means("its country"),
      setting::text<H>("holder_bic", &H::bic, "a BIC").means("its own BIC; needed for pacs and MT"),
  };
}

std::vector<Setting<FileRules>> rule_settings() {
  using R = FileRules;
  constexpr std::int64_t day = 86'400;
  return {
      setting::number<R>("file_payments_max", part_of<&R::gathering, &Gathering::payments_max>, 1, 10'000)
          .means("a file is written when it has so many payments"),
      setting::number<R>("gather_ms", part_of<&R::gathering, &Gathering::wait>, 0, day * 1'000,
                         "milliseconds")
          .means("or when its oldest has waited so long. An URGENT one does not wait"),
      setting::number<R>("before_cut_off_s", part_of<&R::gathering, &Gathering::before_cut_off>, 0, day,
                         "seconds")
          .means("or when the cut-off is so near"),
      setting::on_off<R>("refuses_duplicates", &R::refuses_duplicates)
          .means("the bank promises to refuse a file that it had in the last 24 hours. Only then a file in "
                 "doubt is sent again"),
      setting::on_off<R>("atomic_rename", &R::atomic_rename)
          .means("the bank promises that a file never has both names. Then one that still has its hidden "
                 "name is renamed"),
      setting::number<R>("give_up_after_s", &R::give_up_after, 1, 7 * day, "seconds")
          .means("a file that has provably not arrived for so long is withdrawn"),
      setting::number<R>("verdict_within_s", &R::verdict_within, 1, 30 * day, "seconds")
          .means("a payment without a verdict for so long is in doubt"),
      setting::number<R>("poll_every_s", &R::poll_every, 1, day, "seconds")
          .means("how often the inbox is read. After an upload it is read sooner"),
      setting::text<R>("poll_hours", &R::poll_hours, "such as \"06:00-20:00\"")
          .means("only between these times, in UTC; empty: all day"),
      setting::text<R>("calendar", &R::calendar, "the name of a calendar")
          .means("and not on weekends and its holidays; empty: each day"),
      setting::number<R>("stable_for_ms", &R::stable_for, 0, 3'600'000, "milliseconds")
          .means("a file is read when it has not grown for so long; 0 if the bank renames its files"),
  };
}

FileSettingList packing_settings() {
  using S = FileBankSettings;
  return {
      setting::text<S>("file_name", part_of<&S::packing, &Packing::file_name>,
                       "such as \"C042_{date}_{short_id}{ending}\"")
          .means("of our files. It needs {message_id} or {short_id}, and may have {date}, {time}, {format} "
                 "and {ending}"),
      setting::on_off<S>("zip", part_of<&S::packing, &Packing::zip>)
          .means("our files go in a ZIP file each. The bank's are always unpacked"),
      setting::secret<S>("pgp_key", &S::pgp_key)
          .means("our secret OpenPGP keys, armoured. The oldest valid one signs. Empty: no OpenPGP"),
      setting::secret<S>("pgp_passphrase", &S::pgp_passphrase).means("of those keys; empty: none"),
      setting::secret<S>("pgp_bank_key", &S::pgp_bank_key)
          .means("the bank's public keys, armoured. Each can read our files, and one must have signed the "
                 "bank's"),
      setting::choice<S>("pgp_bank_files", part_of<&S::packing, &Packing::promise>, pgp_promises)
          .means("what the bank promises to do to each of its files. \"encrypted\" needs dual approval"),
      setting::on_off<S>("pgp_armor", part_of<&S::packing, &Packing::armoured>)
          .means("our encrypted files are text"),
      setting::text<S>("pgp_ending", part_of<&S::packing, &Packing::pgp_ending>, "such as \".gpg\"")
          .means("follows their name"),
  };
}

}  // namespace

FileSettingList file_settings(const FileSettingList& own) {
  FileSettingList all;
  const auto add = [&all](const auto& settings, auto part) {
    for (const auto& one : settings) all.push_back(setting::inside<FileBankSettings>(one, part));
  };
  auto of_payouts = payout_settings();
  of_payouts.front().required = true;
  add(transport_settings(), &FileBankSettings::transport);
  add(of_payouts, &FileBankSettings::payouts);
  add(holder_settings(), &FileBankSettings::holder);
  add(rule_settings(), &FileBankSettings::rules);
  std::ranges::move(packing_settings(), std::back_inserter(all));
  all.insert(all.end(), own.begin(), own.end());
  return all;
}

FileSettingList reading_settings() {
  const std::set<std::string> needed{
      "url",      "inbox",         "archive",      "quarantine",     "user",         "host_key",
      "ssh_key",  "password",      "bearer_token", "paying_bank",    "poll_every_s", "poll_hours",
      "calendar", "stable_for_ms", "pgp_key",      "pgp_passphrase", "pgp_bank_key", "pgp_bank_files"};
  auto all = file_settings({});
  std::erase_if(all, [&](const auto& one) { return !needed.contains(one.name); });
  std::ranges::find(all, "paying_bank", &Setting<FileBankSettings>::name)->meaning =
      "the bank whose statements it reads";
  return all;
}

std::vector<std::string> reading_problems(const FileBankSettings& settings, const std::string& who,
                                          Environment environment) {
  const TransportSettings& line = settings.transport;

  auto wrong = line.is_sftp() ? problems_of_sftp(line) : std::vector{problem_of_bank_url(line.url)};
  const auto unless = [&wrong](bool holds, const char* sentence) {
    if (!holds) wrong.emplace_back(sentence);
  };
  unless(std::set<std::string>{"", line.outbox, line.inbox, line.archive, line.quarantine}.size() == 5,
         "outbox, inbox, archive and quarantine must be four different folders.");
  unless(visible_ascii(line.bearer_token.reveal()),
         "bearer_token holds a character that a header cannot carry.");
  unless(!settings.payouts.bank.empty(),
         "paying_bank is missing. Write the BIC of the bank that takes the files.");
  unless(settings.pgp_key.empty() == settings.pgp_bank_key.empty(),
         "pgp_key and pgp_bank_key go together: our files are signed with one and encrypted for the other.");
  unless(settings.packing.promise != PgpPromise::encrypts || !line.url.starts_with("http://"),
         "pgp_bank_files = \"encrypted\" needs SFTP or HTTPS, because then only the channel proves that a "
         "file is the bank's.");
  unless(within_hours(settings.rules.poll_hours, 0).has_value(),
         "poll_hours is not of the form \"06:00-20:00\".");
  std::erase(wrong, "");
  for (auto& problem : wrong) problem.insert(0, who + ": ");
  if (auto plain = line.is_sftp() ? "" : problem_of_plain_http(line.url, who, environment); !plain.empty())
    wrong.push_back(std::move(plain));
  return wrong;
}
std::vector<std::string> file_problems(const FileBankSettings& settings, const std::string& who,
                                       Environment environment) {
  auto wrong = reading_problems(settings, who, environment);
  const auto unless = [&](bool holds, const std::string& sentence) {
    if (!holds) wrong.push_back(who + ": " + sentence);
  };
  const AccountHolder& holder = settings.holder;
  unless(!holder.name.empty() && !cannot_carry("", "", holder.name, 66),
         "holder_name must be the name of the institution, in 1 to 66 Latin characters.");
  unless(!holder.town.empty() && !cannot_carry("", "", holder.town, 30),
         "holder_town must be its town, in 1 to 30 Latin characters.");
  unless(!check_country_code(holder.country), "holder_country must be two capital letters, such as SN.");
  unless(holder.bic.empty() || bic_from(holder.bic),
         "holder_bic is not a BIC. Write 8 or 11 capital letters and digits.");
  unless(!cannot_carry("", "", holder.street, 33), "holder_street may have up to 33 Latin characters.");
  unless(settings.profile.customer_number.size() <= 35, "customer_number may have up to 35 characters.");
  unless(settings.profile.customer_scheme.size() <= 4,
         "customer_scheme must be a code of ISO 20022, such as CUST or BANK.");
  unless(
      !settings.header_signature || (!settings.signing_key.empty() && !settings.signing_certificate.empty() &&
                                     settings.profile.place_for_signature),
      "header_signature needs signing_key, signing_certificate and signature_inside.");
  const auto of_name = settings.packing.problem_of_name();
  unless(of_name.empty(), of_name);
  return wrong;
}

}  // namespace settled
