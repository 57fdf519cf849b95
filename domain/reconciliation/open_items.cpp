#include "domain/reconciliation/open_items.hpp"

#include "domain/bank.hpp"
#include "domain/calendars/calendar.hpp"
#include "domain/statements/bank_statement.hpp"
#include "text/encoding/hex.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <set>

namespace settled {
namespace {
constexpr std::size_t id_digits = 26, our_reference_size = 2 + id_digits;

/// The beginning of 128 bits in base 32, in capitals.
bool begins_an_id(std::string_view digits) {
  return !digits.empty() && digits.front() >= '0' && digits.front() <= '7' &&
         digits.find_first_of("ILOU") == std::string_view::npos;
}

/// Calls `take` with each `prefix` in a bare text, together with the id that follows it.
void each_id_in(std::string_view bare, std::string_view prefix, const auto& take) {
  const auto size = prefix.size() + id_digits;
  for (auto at = bare.find(prefix); at != bare.npos && at + size <= bare.size();
       at = bare.find(prefix, at + 1))
    if (begins_an_id(bare.substr(at + prefix.size(), id_digits))) take(bare.substr(at, size));
}

void each_word_of(std::string_view text, const auto& take) {
  while (!text.empty()) {
    const auto word = text.substr(0, text.find(' '));
    text.remove_prefix(std::min(word.size() + 1, text.size()));
    if (!word.empty()) take(word);
  }
}

using Found = std::vector<std::string>;

void find_our_references(const EntryDetails& details, std::string_view more, Found& found) {
  const auto before = found.size();
  const EntryReferences& given = details.references;
  for (const std::string_view text : {std::string_view(given.end_to_end), std::string_view(given.owner),
                                      std::string_view(details.text), more})
    each_id_in(bare_reference(text), "ST", [&](std::string_view whole) { found.emplace_back(whole); });
  if (found.size() > before) return;
  for (const std::string* text : {&given.end_to_end, &given.owner})
    if (auto cut = bare_reference(*text); cut.size() >= short_reference_size &&
                                          cut.size() < our_reference_size && cut.starts_with("ST") &&
                                          begins_an_id(std::string_view(cut).substr(2)))
      found.push_back(cut.substr(0, short_reference_size));
}

void find_other_references(const EntryDetails& details, Found& found) {
  constexpr std::size_t reference_size_min = 4, word_size_min = 6, words_max = 4;
  const auto& [owner, end_to_end, batch, bank, creditor, uetr] = details.references;
  for (const std::string* given : {&owner, &end_to_end, &batch, &bank, &creditor, &uetr})
    if (auto bare = bare_reference(*given); bare.size() >= reference_size_min)
      found.push_back(std::move(bare));
  std::size_t words = 0;
  each_word_of(details.text, [&](std::string_view word) {
    auto bare = bare_reference(word);
    if (bare.size() >= word_size_min && bare.find_first_of(ten_digits) != bare.npos && words++ < words_max)
      found.push_back(std::move(bare));
  });
}

bool is_charge(const BankEntry& entry) {
  if (!entry.amount.is_negative()) return false;
  if (entry.charges == entry.amount.magnitude()) return true;
  for (const std::string_view code : {"CHG", "COM", "CHRG", "COMM", "COMT", "FEES"})
    if (entry.type.ends_with(code)) return true;
  if (!entry.details.counterparty.name.empty()) return false;  // school fees are paid to somebody
  constexpr std::array<std::string_view, 8> words{"AGIOS", "CHARGE", "CHARGES",    "FEE",
                                                  "FEES",  "FRAIS",  "COMMISSION", "COMMISSIONS"};
  bool says_so = false;
  each_word_of(entry.details.text, [&](std::string_view word) {
    says_so = says_so || std::ranges::count(words, bare_reference(word)) > 0;
  });
  return says_so;
}
}  // namespace

std::string day_text(DayNumber day) { return to_string(Date(std::chrono::days(day))); }

std::string bare_reference(std::string_view text) {
  std::string bare;
  bare.reserve(text.size());
  for (const char c : text)
    if (c >= 'a' && c <= 'z')
      bare += static_cast<char>(c - 'a' + 'A');
    else if ((c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9'))
      bare += c;
  return bare;
}

PartyKey party_key(std::string_view bank, std::string_view phone_or_account) {
  // The last digits of a number are the same with and without its country code.
  constexpr std::size_t phone_digits_min = 8, phone_digits_max = 15, bank_size = 8;
  const auto number = bare_reference(phone_or_account);
  if (all_digits(number) && number.size() >= phone_digits_min && number.size() <= phone_digits_max)
    return stable_hash(std::string_view(number).substr(number.size() - phone_digits_min)) | 1U;
  if (bank.size() < bank_size || !bic_from(bank)) return 0;
  return (stable_hash(bank.substr(0, bank_size)) | 3U) - 1;
}

void OpenItems::add_line(OpenItem line, std::string_view references) {
  line.first_key = static_cast<std::uint32_t>(keys.size());
  each_word_of(references, [this](std::string_view one) {
    keys.push_back({stable_hash(one), static_cast<std::uint32_t>(items.size())});
  });
  items.push_back(line);
}

void OpenItems::add_entry(const OpenItem& entry, std::initializer_list<std::string_view> references) {
  for (const auto reference : references) add_reference(static_cast<std::uint32_t>(items.size()), reference);
  items.push_back(entry);
}

void OpenItems::add_reference(std::uint32_t entry, std::string_view reference) {
  const auto bare = bare_reference(reference);
  if (bare.empty()) return;
  keys.push_back({stable_hash(bare), entry});
  if (bare.size() > short_reference_size && bare.starts_with("ST"))
    keys.push_back({stable_hash(std::string_view(bare).substr(0, short_reference_size)), entry});
}

LineClues clues_of(const BankEntry& entry) {
  const EntryDetails& details = entry.details;
  Found found;
  find_our_references(details, entry.information, found);
  for (const EntryPart& part : entry.parts) find_our_references(part.details, {}, found);
  const Counterparty& other = details.counterparty;
  LineClues clues{.references = {},
                  .party = party_key(other.bank.empty() ? other.name : other.bank, other.account),
                  .ours = !found.empty(),
                  .reversal = entry.reversal || !details.return_reason.empty(),
                  .charge = is_charge(entry)};
  if (!clues.ours) {
    find_other_references(details, found);
    for (const EntryPart& part : entry.parts) find_other_references(part.details, found);
    clues.described = !details.references.owner.empty() || !details.references.end_to_end.empty() ||
                      !other.name.empty() || !other.account.empty() || !other.bank.empty() ||
                      account_named_in(details.text);
  }
  std::sort(found.begin(), found.end());
  found.erase(std::unique(found.begin(), found.end()), found.end());
  for (const std::string& one : found)
    clues.references.append(clues.references.empty() ? "" : " ").append(one);
  return clues;
}

std::vector<LinePart> our_parts_of(const BankEntry& entry) {
  std::vector<LinePart> parts;
  if (entry.parts.size() < 2) return parts;
  for (const EntryPart& part : entry.parts) {
    Found found;
    find_our_references(part.details, {}, found);
    if (part.amount && !found.empty() && std::ranges::count(found, found.front()) == std::ssize(found))
      parts.push_back({std::move(found.front()), &part});
  }
  return parts;
}

NamedAccount account_named_in(std::string_view text) {
  std::set<Uuid> ids;
  each_id_in(bare_reference(text), "ACC", [&](std::string_view whole) {
    std::string digits(whole.substr(whole.size() - id_digits));
    for (char& c : digits)
      if (c >= 'A') c = static_cast<char>(c - 'A' + 'a');
    if (const auto id = uuid_from_base32(digits)) ids.insert(*id);
  });
  if (!ids.empty()) return ids.size() == 1 ? NamedAccount{.id = {*ids.begin()}} : NamedAccount{};

  constexpr std::ptrdiff_t digits_min = 10, digits_max = 15;
  std::set<std::uint64_t> numbers;
  for (auto plus = text.find('+'); plus != text.npos; plus = text.find('+', plus + 1)) {
    std::uint64_t number = 0;
    const char* const first = text.data() + plus + 1;
    const auto digits = std::from_chars(first, text.data() + text.size(), number).ptr - first;
    if (digits >= digits_min && digits <= digits_max) numbers.insert(number);
  }
  return numbers.size() == 1 ? NamedAccount{.phone = PhoneNumber(*numbers.begin())} : NamedAccount{};
}
}  // namespace settled
