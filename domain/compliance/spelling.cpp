#include "domain/compliance/spelling.hpp"

#include "domain/compliance/common_names.hpp"
#include "domain/rules/screening.hpp"
#include "text/encoding/unicode.hpp"
#include "text/encoding/utf8.hpp"
#include "text/words.hpp"

#include <algorithm>
#include <array>
#include <unordered_map>
#include <unordered_set>

namespace settled {
namespace {
/// Each line is one Arabic name, as it is written in English, in French and in West Africa. Spellings that
/// `sound_of` joins stand once.
constexpr auto given_names = std::to_array<std::string_view>({
    "muhammad mohamed mahamat mahamad mamadou mahamadou mohamadou mouhamedou mahamane mamady mehmet mohd "
    "mhamed",
    "ahmad ahmed ahmadou amadou ahmat ahmet",
    "mahmud mahamoud mamoudou mahmoudou",
    "uthman ousmane usmanu",
    "umar oumarou omer",
    "ali aliou alioune",
    "abubakr aboubacar boubacar babacar aboubakry boubaker boubakary bakary",
    "abdullah abdallah abdoulaye abdullahi abdellah abdallahi",
    "abd abdul abdel abdal abdou",
    "abdulrahman abdalrahman abdelrahman abderrahmane abdourahmane abdourahamane abdramane abdouramane",
    "abdulqadir abdalqadir abdelkader abdoulkader",
    "abdulaziz abdelaziz abdalaziz",
    "abdulkarim abdelkarim abdelkrim abdalkarim",
    "ibrahim ibrahima brahim brahima ebrahim birahim boureima",
    "ismail ismael ismaila soumaila esmail",
    "ishaq issaka issiaka",
    "idris idrissa driss",
    "yusuf youssef youssoufou issouf issoufou youssoupha",
    "yaqub yacouba yakubu",
    "yunus younes younoussa inoussa",
    "yahya yaya",
    "musa",
    "isa aissa",
    "sulayman souleymane slimane suliman",
    "dawud daouda",
    "harun harouna arouna",
    "adam adama adamou",
    "jibril djibrilla gibril",
    "zakariya zakari",
    "hasan assane alassane alhassan lassana hacene",
    "husayn hussein ousseynou hocine housseini fousseni",
    "mustafa mostefa",
    "said saidou seydou sayyid",
    "salih saleh saliou salihu",
    "khalid khaled kalidou",
    "qasim kassem kassoum",
    "tijani tidiane",
    "mukhtar moctar makhtar",
    "bashir bachirou bassirou bechir",
    "nasir nasser nassirou",
    "hamid hamidou",
    "amin aminou lamine",
    "jamal djamel gamal",
    "tahir taher tahirou",
    "malik malek",
    "usama",
    "karim",
    "aziz",
    "rahman",
    "abu",
    "fatima fatoumata fatimata fatma fatimatou",
    "aisha aissatou aissata aichatou",
    "khadija kadidia kadiatou khadidiatou",
    "amina aminata aminatou",
    "maryam mariama meriem marieme",
    "zaynab zeinab seynabou zeinabou",
    "hawa awa",
});
constexpr auto abbreviations = std::to_array<std::string_view>(
    {"societe ste", "etablissements etablissement ets", "international intl", "brothers bros"});
constexpr std::string_view minor_words =
    "al el ul ben bin ibn bint ould ag de del da dos du des la le les van von der of the and et mr mrs ms "
    "mme mlle dr prof sir jr sr haji hajji hadj hadji elhadj elhadji alhaji alhadji sheikh shaykh mullah "
    "ets etablissement etablissements entreprise fils freres sons";
constexpr std::string_view titles =
    "sheikh shaykh cheick mullah mulla imam malam mallam maulana maulvi mawlawi mufti qari hafiz ustadh "
    "ustaz "
    "haji hadj elhadj alhaji dr doctor prof mr general colonel commander captain major";

constexpr auto same_sounds = std::to_array<std::pair<std::string_view, std::string_view>>(
    {{"sch", "S"}, {"tch", "S"}, {"ch", "S"}, {"sh", "S"},   {"dj", "j"},   {"kh", "k"},  {"gh", "g"},
     {"dh", "d"},  {"th", "t"},  {"ph", "f"}, {"gue", "ge"}, {"gui", "gi"}, {"ce", "se"}, {"ci", "si"},
     {"ee", "i"},  {"c", "k"},   {"q", "k"},  {"x", "ks"},   {"o", "u"},    {"w", "u"},   {"y", "i"},
     {"0", "u"},   {"1", "i"},   {"3", "e"},  {"4", "a"},    {"5", "s"},    {"9", "g"}});

constexpr auto begins_a_sound = [] {
  std::array<bool, 256> all{};
  for (const auto& rule : same_sounds) all.at(static_cast<unsigned char>(rule.first[0])) = true;
  return all;
}();

std::string sound_of(std::string_view word) {
  // The end of Hassane and of Hamzah is not spoken.
  if (word.size() > 4 && (word.ends_with("ne") || word.ends_with("me") || word.ends_with("ah")))
    word.remove_suffix(1);
  std::string sound;
  while (!word.empty()) {
    const auto* const rule = !begins_a_sound.at(static_cast<unsigned char>(word[0]))
                                 ? same_sounds.end()
                                 : std::ranges::find_if(same_sounds, [&](const auto& one) {
                                     return word[0] == one.first[0] && word.starts_with(one.first);
                                   });
    const auto [written, spoken] =
        rule == same_sounds.end() ? std::pair(word.substr(0, 1), word.substr(0, 1)) : *rule;
    for (const char c : spoken)
      if (!sound.ends_with(c)) sound += c;
    word.remove_prefix(written.size());
  }
  return sound;
}

std::string in_latin_letters(std::string word) {
  constexpr std::array<std::string_view, 32> letters{
      "a", "b", "v", "g", "d", "e",  "zh", "z",  "i",  "i",    "k", "l", "m", "n", "o",  "p",
      "r", "s", "t", "u", "f", "kh", "ts", "ch", "sh", "shch", "",  "y", "",  "e", "yu", "ya"};
  if (word.find_first_of("\xD0\xD1") == std::string::npos) return word;
  std::string latin;
  for (const char32_t c : decode_utf8(word).value_or(U""))
    if (c >= U'а' && c <= U'я')
      latin += letters.at(c - U'а');
    else
      append_utf8(latin, c == U'і' ? U'i' : c);
  return latin.empty() ? word : latin;
}

struct KnownWords {
  std::unordered_map<std::string, NameWord> by_sound;
  std::unordered_set<std::string> usual, sounds_of_titles;
  std::vector<std::string> minor = folded_words(minor_words);

  KnownWords() {
    for (const auto names : {common_given_names, common_family_names})
      for (const auto& one : folded_words(names)) add({one}, true);
    for (const auto& one : folded_words(titles)) sounds_of_titles.insert(sound_of(one));
    for (const auto line : given_names) add(folded_words(line), true);
    for (const auto line : abbreviations) add(folded_words(line), false);
    std::ranges::sort(minor);
  }
  void add(const std::vector<std::string>& spellings, bool common) {
    for (const auto& one : spellings)
      by_sound[sound_of(one)] = {.sound = sound_of(spellings.front()), .common = common};
    if (common) usual.insert(spellings.begin(), spellings.end());
  }
};

const KnownWords& known_words() {
  static const KnownWords known;
  return known;
}

NameWord name_word(std::string text) {
  const KnownWords& known = known_words();
  NameWord word{std::move(text)};
  // One digit among letters may stand for one: "0mar".
  const auto digits = std::ranges::count_if(word.text, [](char c) { return c >= '0' && c <= '9'; });
  word.exact = digits > 1 || (digits == 1 && word.text.size() < 4);
  word.sound = word.exact ? word.text : sound_of(word.text);
  if (word.exact) return word;
  word.minor = word.text.size() == 1 || std::ranges::binary_search(known.minor, word.text);
  if (const auto usual = known.by_sound.find(word.sound); usual != known.by_sound.end()) {
    word.sound = usual->second.sound;
    word.common = usual->second.common;
    word.usual = known.usual.contains(word.text);
  }
  return word;
}
}  // namespace

NameWords name_words(std::string_view name) {
  auto written = words_of_name(name);
  NameWords words;
  words.reserve(written.size());
  for (std::string& word : written) words.push_back(name_word(in_latin_letters(std::move(word))));
  return as_whole_name(std::move(words));
}

NameWords as_whole_name(NameWords words) {
  if (std::ranges::count(words, false, &NameWord::minor) < 2)
    for (NameWord& word : words) word.minor = false;
  return words;
}

bool is_title_and_common_name(const NameWords& words) {
  const auto is_title = [](const NameWord& word) {
    return known_words().sounds_of_titles.contains(word.sound);
  };
  const auto is_name = [&](const NameWord& word) {
    return !is_title(word) && word.text != "al" && word.text != "el";
  };
  return std::ranges::any_of(words, is_title) && std::ranges::count_if(words, is_name) == 1 &&
         std::ranges::find_if(words, is_name)->common;
}

NameWord joined_words(const NameWord& first, const NameWord& second) {
  return name_word(first.text + second.text);
}

}  // namespace settled
